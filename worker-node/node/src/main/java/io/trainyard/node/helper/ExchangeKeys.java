package io.trainyard.node.helper;

/**
 * The names of an attempt's values in Redis. Each attempt has its own, so a helper of an earlier
 * one cannot disturb it.
 */
public record ExchangeKeys(String runId, int attempt) {
  /**
   * Increase this when the messages or the arithmetic of a share change, so that workers of
   * different versions never meet.
   */
  private static final int FORMAT = 11;

  private static final String PREFIX = "trainyard:helpers:" + FORMAT + ":";

  /** The parameters from which a round starts. */
  ExchangeArray parameters(long roundNumber, int length) {
    return new ExchangeArray(prefix() + roundNumber + ":parameters:", length);
  }

  /** The optimizer's moments from which a round starts. */
  ExchangeArray moments(long roundNumber, int length) {
    return new ExchangeArray(prefix() + roundNumber + ":moments:", length);
  }

  /** What a helper has learned. */
  ExchangeArray result(long roundNumber, int shard, int length) {
    return new ExchangeArray(prefix() + roundNumber + ":result:" + shard + ":", length);
  }

  /** The list of messages to the attempt's owner. */
  String ownerInbox() {
    return prefix() + "owner";
  }

  /** The parameters of the model, with which helpers answer items for its assessment. */
  ExchangeArray finalParameters(int length) {
    return new ExchangeArray(prefix() + "kept:", length);
  }

  /** The list of those answers. */
  String predictions() {
    return prefix() + "answers";
  }

  /** The list of messages to a helper. */
  String helperInbox(String workerId) {
    return prefix() + "helper:" + workerId;
  }

  /** The names of the open jobs. */
  String jobs() {
    return prefix() + "jobs";
  }

  /** The names of the open jobs of folds, which need other data than those of an encoder. */
  String foldJobs() {
    return prefix() + "fold-jobs";
  }

  /** The names of the open jobs of trees. */
  String treeJobs() {
    return prefix() + "tree-jobs";
  }

  /** The name of a fold's job among those of all runs. */
  String foldJob(String name) {
    return prefix() + "fold:" + name;
  }

  /** The list that wakes a waiting helper when no job is open. */
  String jobsEnded() {
    return prefix() + "jobs-ended";
  }

  /** The helper that has one of the places of a run with a fixed number of workers. */
  String helperSlot(int slot) {
    return prefix() + "place:" + slot;
  }

  /** The worker that does a job. All runs share this key, so that they do the job only once. */
  static String claim(String job) {
    return PREFIX + "claim:" + job;
  }

  /** The name of a helper's computer. */
  static String computerOf(String workerId) {
    return PREFIX + "computer:" + workerId;
  }

  private String prefix() {
    return PREFIX + runId + ":" + attempt + ":";
  }
}
