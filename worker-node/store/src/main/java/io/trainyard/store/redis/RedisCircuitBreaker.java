package io.trainyard.store.redis;

import dev.failsafe.CircuitBreaker;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.store.StoreMetrics;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Circuit breaker for Redis. Opens when 5 of the last 10 commands failed, rejects all commands for
 * two seconds, and then admits one as a test. Safe for use by any thread.
 */
final class RedisCircuitBreaker {
  private static final Logger log = LoggerFactory.getLogger(RedisCircuitBreaker.class);
  private static final Duration OPEN_DURATION = Duration.ofSeconds(2);

  private final CircuitBreaker<Object> breaker =
      CircuitBreaker.builder()
          .withFailureThreshold(5, 10)
          .withDelay(OPEN_DURATION)
          .withSuccessThreshold(1)
          .onOpen(
              event -> log.warn("Redis fails; chunks are read from Cassandra until it works again"))
          .onClose(event -> log.info("Redis works again"))
          .build();
  private final Counter failures;

  RedisCircuitBreaker(MeterRegistry meters) {
    this.failures = meters.counter(StoreMetrics.CACHE_FAILURES);
    meters.gauge(StoreMetrics.CACHE_BREAKER, breaker, RedisCircuitBreaker::stateNumber);
  }

  private static double stateNumber(CircuitBreaker<Object> breaker) {
    return switch (breaker.getState()) {
      case CLOSED -> 0;
      case HALF_OPEN -> 1;
      case OPEN -> 2;
    };
  }

  /** Whether a command may be sent. If so, the caller must record its success or failure. */
  boolean tryAcquirePermit() {
    return breaker.tryAcquirePermit();
  }

  void recordSuccess() {
    breaker.recordSuccess();
  }

  void recordFailure() {
    failures.increment();
    breaker.recordFailure();
  }
}
