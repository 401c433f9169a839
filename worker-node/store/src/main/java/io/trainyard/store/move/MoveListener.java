package io.trainyard.store.move;

/** Receives the progress and the notes of a {@link StoreCopy}. */
public interface MoveListener {
  enum Stage {
    COPY,
    AUDIT
  }

  void progress(Stage stage, int percent);

  /** A sentence about something that stays behind. */
  void note(String sentence);
}
