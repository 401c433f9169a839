package io.trainyard.store.move;

/** Follows a {@link StoreCopy}. */
public interface MoveListener {
  /** The two passes over the data. */
  enum Stage {
    COPY,
    AUDIT
  }

  /** Called when the percentage has changed. */
  void progress(Stage stage, int percent);

  /** A sentence about something that stays behind. */
  void note(String sentence);
}
