package io.trainyard.store.redis;

import dev.failsafe.CircuitBreaker;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.cache.ChunkCache;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An optional cache in Redis: no method throws because Redis fails or is down. Holds the stored
 * bytes of each chunk as one value. Safe for use by any thread.
 */
public final class RedisCache implements ChunkCache, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RedisCache.class);
  private static final String PREFIX = "trainyard:chunk:";

  /** Limit on the concurrent writes; each holds its value in memory. */
  private static final int MAX_PENDING_WRITES = 4;

  private final Duration timeout;
  private final RedisConnector connector;

  /**
   * Opens when 5 of the last 10 commands failed, rejects all commands for two seconds, and then
   * admits one as a test.
   */
  private final CircuitBreaker<Object> breaker =
      CircuitBreaker.builder()
          .withFailureThreshold(5, 10)
          .withDelay(Duration.ofSeconds(2))
          .withSuccessThreshold(1)
          .onOpen(
              event -> log.warn("Redis fails; chunks are read from Cassandra until it works again"))
          .onClose(event -> log.info("Redis works again"))
          .build();

  private final Semaphore writePermits = new Semaphore(MAX_PENDING_WRITES);

  /** Allows half of the client's queue, because the client counts a command a little longer. */
  private final Semaphore commandPermits =
      new Semaphore(RedisConnector.MAX_QUEUED_COMMANDS / 2, true);

  private final Counter skippedWrites;
  private final Counter failures;

  /** Waits a few seconds for a connection, and continues without one. */
  public RedisCache(RedisSettings settings, MeterRegistry meters) {
    this.timeout = settings.timeout();
    this.connector = new RedisConnector(settings);
    this.failures = meters.counter(StoreMetrics.CACHE_FAILURES);
    this.skippedWrites = meters.counter(StoreMetrics.CACHE_FILLS_SKIPPED);
    meters.gauge(StoreMetrics.CACHE_BREAKER, breaker, RedisCache::stateNumber);
    connector.open();
  }

  private static double stateNumber(CircuitBreaker<Object> breaker) {
    return switch (breaker.getState()) {
      case CLOSED -> 0;
      case HALF_OPEN -> 1;
      case OPEN -> 2;
    };
  }

  @Override
  public Optional<byte[]> get(String blobId) {
    return await(send(commands -> commands.get(key(blobId)).thenApply(Optional::ofNullable)))
        .flatMap(value -> value);
  }

  /** The result of a command; empty if it fails or takes too long. */
  private <T> Optional<T> await(CompletableFuture<T> answer) {
    try {
      // The client has a timeout, too; this one works even if the timer of the client does not.
      return Optional.of(answer.get(timeout.toMillis() * 2, TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Stores a value in the background unless too many writes are in flight; never fails. */
  @Override
  public CompletableFuture<Boolean> put(String blobId, byte[] bytes) {
    if (!writePermits.tryAcquire()) {
      skippedWrites.increment();
      return CompletableFuture.completedFuture(false);
    }
    return send(commands -> commands.set(key(blobId), bytes))
        .handle((done, failure) -> {
          writePermits.release();
          return failure == null;
        });
  }

  @Override
  public CompletableFuture<Boolean> evict(String blobId) {
    return send(commands -> commands.unlink(key(blobId))).handle((n, failure) -> failure == null);
  }

  @Override
  public Optional<Set<String>> findCached(Collection<String> blobIds) {
    Map<String, CompletableFuture<Boolean>> answers = new LinkedHashMap<>();
    for (String id : blobIds) {
      answers.put(id, send(commands -> commands.exists(key(id)).thenApply(n -> n > 0)));
    }
    return await(
        CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
            .thenApply(all ->
                answers.entrySet().stream()
                    .filter(answer -> answer.getValue().join())
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet())));
  }

  @Override
  public String describeReads(long hits, long misses) {
    return "read " + hits + " chunks from Redis and " + misses + " from Cassandra";
  }

  /** Response time of a PING; empty without a response. For health checks. */
  public Optional<Duration> ping() {
    long start = System.nanoTime();
    CompletableFuture<Boolean> answer =
        send(RedisAsyncCommands::ping).handle((pong, failure) -> failure == null);
    boolean answered = answer.completeOnTimeout(false, 2, TimeUnit.SECONDS).join();
    return answered ? Optional.of(Duration.ofNanos(System.nanoTime() - start)) : Optional.empty();
  }

  private static byte[] key(String blobId) {
    return (PREFIX + blobId).getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Sends a command if the circuit breaker admits it, and records the result there. Waits while too
   * many commands are in flight; a command that waits in vain is no failure of Redis.
   */
  private <T> CompletableFuture<T> send(
      Function<RedisAsyncCommands<byte[], byte[]>, CompletionStage<T>> command) {
    if (!acquireCommandPermit()) {
      return CompletableFuture.failedFuture(new RedisException("too many commands in flight"));
    }
    if (!breaker.tryAcquirePermit()) {
      commandPermits.release();
      return CompletableFuture.failedFuture(new RedisException("the circuit breaker is open"));
    }
    return sendUnguarded(command)
        .whenComplete((value, failure) -> {
          commandPermits.release();
          if (failure == null) {
            breaker.recordSuccess();
          } else {
            failures.increment();
            breaker.recordFailure();
          }
        })
        .toCompletableFuture();
  }

  private boolean acquireCommandPermit() {
    try {
      return commandPermits.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private <T> CompletionStage<T> sendUnguarded(
      Function<RedisAsyncCommands<byte[], byte[]>, CompletionStage<T>> command) {
    Optional<RedisAsyncCommands<byte[], byte[]>> commands = connector.commands();
    if (commands.isEmpty()) {
      return CompletableFuture.failedFuture(new RedisException("not connected"));
    }
    try {
      return command.apply(commands.get());
    } catch (RuntimeException e) {
      // The half-open circuit breaker needs the result of its one command, whatever the exception
      // is.
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void close() {
    connector.close();
  }
}
