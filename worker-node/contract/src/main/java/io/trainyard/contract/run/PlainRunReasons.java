package io.trainyard.contract.run;

/**
 * The reasons that the master gives for a state when there is nothing to add to it. Events of the
 * live stream have no reason code, so clients recognise these reasons by their text.
 */
public final class PlainRunReasons {
  public static final String QUEUED = "waits for a free worker";
  public static final String SUCCEEDED = "has succeeded";
  public static final String CANCELLED = "was cancelled";

  private PlainRunReasons() {}
}
