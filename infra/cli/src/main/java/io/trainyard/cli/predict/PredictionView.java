package io.trainyard.cli.predict;

import io.trainyard.contract.model.Prediction;
import java.nio.file.Path;

/** Shows the predictions for pictures and single items, or saves them. For one thread. */
interface PredictionView {
  void show(Path file, Prediction prediction);

  /** Shows the prediction for a text that is in no file. */
  void showText(String text, Prediction prediction);

  /** Says why a file could not be classified; the reason may be shown only by {@link #close}. */
  void failed(Path file, String sentence);

  default void close() {}
}
