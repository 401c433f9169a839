package io.trainyard.cli.predict;

import io.trainyard.cli.TerminalOutput;
import io.trainyard.cli.UsageException;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.Prediction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Saves a line per file as CSV; a file that could not be classified has no prediction. */
final class PredictionCsvFile implements PredictionView {
  private final Path target;
  private final TerminalOutput commandOutput;
  private final StringBuilder lines =
      new StringBuilder(Csv.line(List.of("file", "prediction", "probability")));
  private final FailedFiles failed = new FailedFiles();
  private int count;

  PredictionCsvFile(Path target, TerminalOutput commandOutput) {
    this.target = target;
    this.commandOutput = commandOutput;
  }

  @Override
  public void show(Path file, Prediction prediction) {
    ClassProbability best = prediction.classes().get(0);
    add(file.toString(), best.label(), best.shortText());
  }

  @Override
  public void showText(String text, Prediction prediction) {
    ClassProbability best = prediction.classes().get(0);
    add(Csv.asText(text), best.label(), best.shortText());
  }

  @Override
  public void failed(Path file, String sentence) {
    failed.add(file, sentence);
    add(file.toString(), "", "");
  }

  private void add(String item, String label, String probability) {
    lines.append(Csv.line(List.of(item, label, probability)));
    count++;
  }

  @Override
  public void close() {
    if (count == 0) {
      return;
    }
    try {
      Files.writeString(target, lines);
    } catch (IOException e) {
      throw new UsageException("\"" + target + "\" cannot be written: " + e.getMessage() + ".", e);
    }
    failed.print(commandOutput);
    commandOutput.print("%s classified. The answers are in %s.".formatted(classified(), target));
  }

  private String classified() {
    int answers = count - failed.count();
    String all = QuantityFormat.count(count, "file");
    return (answers == count ? all : QuantityFormat.count(answers) + " of " + all)
        + (answers == 1 ? " was" : " were");
  }
}
