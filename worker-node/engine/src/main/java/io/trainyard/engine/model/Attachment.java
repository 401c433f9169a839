package io.trainyard.engine.model;

/** The entries of a model file that predictions do not need. Each is JSON. */
public enum Attachment {
  /** What the run found out about the model's quality. */
  ASSESSMENT("assessment.json");

  /** Larger ones are neither written nor read. */
  public static final int MAX_BYTES = 16 << 20;

  private final String entry;

  Attachment(String entry) {
    this.entry = entry;
  }

  /** The name in the zip. */
  public String entry() {
    return entry;
  }
}
