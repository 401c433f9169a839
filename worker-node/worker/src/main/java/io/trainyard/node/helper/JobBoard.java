package io.trainyard.node.helper;

import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One worker's view of the open jobs of an attempt, and of the claims on them. A claim is a lease:
 * it expires unless it is renewed, so nobody has to detect that a worker is lost. The methods throw
 * an {@link ExchangeException} if Redis does not respond.
 */
public final class JobBoard {
  /** The length of a lease, and so the longest time for which a lost worker blocks a job. */
  public static final Duration CLAIM_TIME = Duration.ofSeconds(5);

  /** This is more than there are workers, but few enough to read the list before each job. */
  static final int MAX_POSTED_JOBS = 256;

  /** This is short, because a run that is assigned to the helper must wait for the poll to end. */
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final String boardKey;
  private final String worker;
  private final Duration claimTime;

  public JobBoard(WorkerExchange exchange, ExchangeKeys keys, String worker, Duration claimTime) {
    this(exchange, keys, keys.jobs(), worker, claimTime);
  }

  private JobBoard(
      WorkerExchange exchange,
      ExchangeKeys keys,
      String boardKey,
      String worker,
      Duration claimTime) {
    this.boardKey = boardKey;
    this.exchange = exchange;
    this.keys = keys;
    this.worker = worker;
    this.claimTime = claimTime;
  }

  /** Returns the same attempt's board for fold jobs. */
  public JobBoard ofFolds() {
    return new JobBoard(exchange, keys, keys.foldJobs(), worker, claimTime);
  }

  /** Returns the same attempt's board for tree jobs. */
  public JobBoard ofTrees() {
    return new JobBoard(exchange, keys, keys.treeJobs(), worker, claimTime);
  }

  /** Returns the name under which a job is posted, claimed and stored. */
  String nameOf(String job) {
    return keys.foldJob(job);
  }

  WorkerExchange exchange() {
    return exchange;
  }

  FoldStore foldStore() {
    return new FoldStore(exchange, keys);
  }

  String worker() {
    return worker;
  }

  String runId() {
    return keys.runId();
  }

  /** Replaces the posted jobs. */
  void post(List<String> jobs) {
    exchange.put(boardKey, String.join("\n", jobs).getBytes(StandardCharsets.UTF_8));
  }

  List<String> posted() {
    return exchange
        .get(boardKey)
        .map(text -> new String(text, StandardCharsets.UTF_8).lines().toList())
        .orElse(List.of());
  }

  /** Lets a helper that found no unclaimed job wait briefly, or until the board is cleared. */
  void awaitChange() {
    exchange.pop(keys.jobsEnded(), POLL_TIMEOUT);
  }

  void clear() {
    exchange.delete(boardKey);
    exchange.push(keys.jobsEnded(), new byte[0]);
  }

  /** Returns the interval at which a worker renews its claims. */
  long renewalNanos() {
    return claimTime.toNanos() / 5;
  }

  /** Claims a job or renews the claim. Returns false if another worker holds it. */
  boolean claim(String job) {
    return exchange.claim(ExchangeKeys.claim(job), worker, claimTime);
  }

  /** Gives up an unfinished job, so that no worker has to wait for the claim to expire. */
  void unclaim(String job) {
    if (claim(job)) {
      exchange.delete(ExchangeKeys.claim(job));
    }
  }

  /**
   * Claims or renews one of a limited number of helper slots. Returns false if others hold them
   * all.
   */
  boolean claimHelperSlot(int slotCount) {
    return IntStream.range(0, slotCount)
        .anyMatch(slot -> exchange.claim(keys.helperSlot(slot), worker, claimTime));
  }
}
