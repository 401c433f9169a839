package io.trainyard.node.helper;

import io.trainyard.engine.train.blend.TreeTrainer;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One worker's view of the open jobs of an attempt, and of who works on them. A claim expires
 * unless it is renewed, so nobody has to notice that a worker is lost. The methods throw a {@link
 * ExchangeException} if Redis does not answer.
 */
public final class JobBoard {
  /** How long the job of a lost worker stays undone, at most. */
  public static final Duration CLAIM_TIME = Duration.ofSeconds(5);

  /** More than there are workers, and few enough to be read before each job. */
  static final int MAX_POSTED_JOBS = 256;

  /** Short, because a run that the helper gets has to wait for it. */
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

  /** The board on which the same attempt posts the jobs of its folds. */
  public JobBoard ofFolds() {
    return new JobBoard(exchange, keys, keys.foldJobs(), worker, claimTime);
  }

  /** The board on which the same attempt posts the jobs of its trees. */
  public JobBoard ofTrees() {
    return new JobBoard(exchange, keys, keys.treeJobs(), worker, claimTime);
  }

  /** The name under which a job is posted, claimed and stored. */
  String nameOf(TreeTrainer.Job job) {
    return keys.foldJob(job.name());
  }

  WorkerExchange exchange() {
    return exchange;
  }

  /** Where the starts and results of the folds' jobs are. */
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

  /** Lets a helper without a free job wait a moment, or until the board is cleared. */
  void awaitChange() {
    exchange.pop(keys.jobsEnded(), POLL_TIMEOUT);
  }

  void clear() {
    exchange.delete(boardKey);
    exchange.push(keys.jobsEnded(), new byte[0]);
  }

  /** How often a worker renews its claims. */
  long renewalNanos() {
    return claimTime.toNanos() / 5;
  }

  /** Takes a job or renews the claim; false if another worker has it. */
  boolean claim(String job) {
    return exchange.claim(ExchangeKeys.claim(job), worker, claimTime);
  }

  /** Gives up an unfinished job, so that no worker waits for the claim to expire. */
  void unclaim(String job) {
    if (claim(job)) {
      exchange.delete(ExchangeKeys.claim(job));
    }
  }

  /** Takes or renews one of a limited number of places for helpers; false if all are taken. */
  boolean claimHelperSlot(int slotCount) {
    return IntStream.range(0, slotCount)
        .anyMatch(slot -> exchange.claim(keys.helperSlot(slot), worker, claimTime));
  }
}
