package io.trainyard.node.helper;

/**
 * The Redis keys of an attempt. Each attempt has its own keys, so a helper of an earlier attempt
 * cannot disturb it.
 */
public record ExchangeKeys(String runId, int attempt) {
  /**
   * The version of the protocol. Increase it when the messages or the arithmetic of a shard change,
   * so that workers of different versions never meet.
   */
  private static final int FORMAT = 13;

  private static final String PREFIX = "trainyard:helpers:" + FORMAT + ":";

  /** Holds the parameters from which a round with fixed helpers starts. */
  ExchangeArray parameters(long roundNumber, int length) {
    return new ExchangeArray(prefix() + roundNumber + ":parameters:", length);
  }

  /** Holds the optimizer state from which a round with fixed helpers starts. */
  ExchangeArray moments(long roundNumber, int length) {
    return new ExchangeArray(prefix() + roundNumber + ":moments:", length);
  }

  /** Holds the {@code AveragedState} of a fixed helper after its shard. */
  ExchangeArray result(long roundNumber, int shard, int length) {
    return new ExchangeArray(prefix() + roundNumber + ":result:" + shard + ":", length);
  }

  public String ownerInbox() {
    return prefix() + "owner";
  }

  /**
   * Holds the parameters of the finished model, with which helpers predict items for its
   * assessment.
   */
  public ExchangeArray finalParameters(int epochs, int length) {
    return new ExchangeArray(prefix() + "kept:" + epochs + ":", length);
  }

  /** Names the list in which those predictions reach the owner. */
  public String predictions() {
    return prefix() + "answers";
  }

  public String helperInbox(String workerId) {
    return prefix() + "helper:" + workerId;
  }

  /** Names the board of open encoding jobs. */
  String jobs() {
    return prefix() + "jobs";
  }

  /** Names the board of open fold jobs, for which a helper loads other data than for encoding. */
  String foldJobs() {
    return prefix() + "fold-jobs";
  }

  /** Names the board of open tree jobs. */
  String treeJobs() {
    return prefix() + "tree-jobs";
  }

  /** Makes the name of a fold job or tree job unique among all runs. */
  String foldJob(String name) {
    return prefix() + "fold:" + name;
  }

  /** Names the list that wakes a waiting helper when a board is cleared. */
  String jobsEnded() {
    return prefix() + "jobs-ended";
  }

  /** Names the claim on one of the slots that limit the helpers of a run with {@code --workers}. */
  String helperSlot(int slot) {
    return prefix() + "place:" + slot;
  }

  /** Names the claim on a job. All runs share this key, so that they do the same job only once. */
  static String claim(String job) {
    return PREFIX + "claim:" + job;
  }

  /** Holds the name of a helper's computer. */
  static String computerOf(String workerId) {
    return PREFIX + "computer:" + workerId;
  }

  private String prefix() {
    return PREFIX + runId + ":" + attempt + ":";
  }
}
