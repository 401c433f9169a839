package io.trainyard.node.run;

/**
 * Codes for why attempts and runs end. Journals store them, and the protocol, metrics and clients
 * compare them, so none may change, not even those that read like sentences. {@link #displayText}
 * words them.
 */
public final class EndReasons {
  public static final String CANCEL = "CANCEL";
  public static final String CANCEL_TIMEOUT = "CANCEL_TIMEOUT";
  public static final String PAUSE = "PAUSE";
  public static final String PAUSE_TIMEOUT = "PAUSE_TIMEOUT";
  public static final String SHUTDOWN = "SHUTDOWN";

  /** A service was unavailable, which is not the run's fault. */
  public static final String OUTAGE = "OUTAGE";

  public static final String PROCESS_ENDED = "the worker's process ended";
  public static final String CLUSTER_RESTARTED = "the whole yard was started anew";
  public static final String NO_HEARTBEATS = "the worker sent no heartbeats";
  public static final String STALLED = "STALLED";
  public static final String WORKER_RESTARTED = "the worker process was restarted";
  public static final String POISON = "POISON";
  public static final String DIVERGED = "DIVERGED";
  public static final String CORRUPT_DATASET = "CORRUPT_DATASET";
  public static final String CORRUPT_CHECKPOINT = "CORRUPT_CHECKPOINT";
  public static final String UNSUPPORTED_SHAPE = "UNSUPPORTED_SHAPE";
  public static final String OUT_OF_MEMORY = "OUT_OF_MEMORY";
  public static final String INTERNAL = "INTERNAL";

  private EndReasons() {}

  static String displayText(String reason) {
    return reason.equals(CLUSTER_RESTARTED) ? "the whole cluster restarted" : reason;
  }
}
