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
  private static final int FORMAT = 3;

  /** The parameters from which a round starts. */
  StoredArray parameters(long round, int length) {
    return new StoredArray(prefix() + round + ":parameters:", length);
  }

  /** The optimizer's moments from which a round starts. */
  StoredArray moments(long round, int length) {
    return new StoredArray(prefix() + round + ":moments:", length);
  }

  /** What a helper has learned. */
  StoredArray result(long round, int share, int length) {
    return new StoredArray(prefix() + round + ":result:" + share + ":", length);
  }

  /** The list of messages to the attempt's owner. */
  String owner() {
    return prefix() + "owner";
  }

  /** The list of messages to a helper. */
  String helper(String workerId) {
    return prefix() + "helper:" + workerId;
  }

  private String prefix() {
    return "trainyard:helpers:" + FORMAT + ":" + runId + ":" + attempt + ":";
  }
}
