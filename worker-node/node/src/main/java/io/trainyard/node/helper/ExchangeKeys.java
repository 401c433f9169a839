package io.trainyard.node.helper;

/**
 * The names of an attempt's values in Redis. Each attempt has its own, so a helper of an earlier
 * one cannot disturb it.
 */
public record ExchangeKeys(String runId, int attempt) {
  /** Increase this when the messages or the arithmetic of a share change, so that workers of different versions never meet. */
  private static final int FORMAT = 3;

  /** The network from which the current round starts. */
  String network() {
    return prefix() + "network";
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
