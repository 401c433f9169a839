package io.trainyard.cli.predict;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.Prediction;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

record PredictionJsonLines(TerminalOutput terminal, int top) implements PredictionView {

  @Override
  public void show(Path file, Prediction prediction) {
    print(file, null, prediction);
  }

  @Override
  public void showText(String text, Prediction prediction) {
    terminal.printJson(new TreeMap<>(Map.of("text", text, "prediction", prediction.withTop(top))));
  }

  /**
   * Prints a prediction.
   *
   * @param row number of the row in a table, from 1; null for other files
   */
  void print(Path file, @Nullable Integer row, Prediction prediction) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("file", file.toString());
    if (row != null) {
      object.put("row", row);
    }
    object.put("prediction", prediction.withTop(top));
    terminal.printJson(object);
  }

  @Override
  public void failed(Path file, String sentence) {
    terminal.notice(Words.safe(file.toString()) + ": " + Words.safe(sentence));
  }
}
