package io.trainyard.cli.predict;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.label.AnswerCsv;
import io.trainyard.contract.internal.text.ItemSentences;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.Prediction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Saves a line per file as CSV; a file that could not be classified has no prediction. */
final class PredictionCsvFile implements PredictionView {
  private final Path target;
  private final TerminalOutput terminal;
  private final AnswerCsv csv = new AnswerCsv();
  private final Map<String, Integer> preparations = new LinkedHashMap<>();
  private final FailedFiles failed = new FailedFiles();

  PredictionCsvFile(Path target, TerminalOutput terminal) {
    this.target = target;
    this.terminal = terminal;
  }

  @Override
  public void show(Path file, Prediction prediction) {
    csv.add(file.toString(), prediction.asItem());
    ItemSentences.PLAIN
        .picture(prediction.picture())
        .ifPresent(done -> preparations.merge(done, 1, Integer::sum));
    // The table has no column for them, and one may say that only a part of the file was used.
    Stream.ofNullable(prediction.notes())
        .flatMap(List::stream)
        .forEach(note -> terminal.notice(Words.safe(file + ": " + note)));
  }

  @Override
  public void showText(String text, Prediction prediction) {
    csv.add(text, prediction.asItem());
  }

  @Override
  public void failed(Path file, String sentence) {
    failed.add(file, sentence);
    csv.add(file.toString(), ItemPrediction.ofClass("", List.of(), null, sentence));
  }

  @Override
  public void close() {
    if (csv.files() == 0) {
      return;
    }
    try {
      Files.writeString(target, csv.text());
    } catch (IOException e) {
      throw new UsageException("\"" + target + "\" cannot be written: " + e.getMessage() + ".", e);
    }
    preparations.forEach(
        (done, count) -> terminal.notice(done + " (" + QuantityFormat.count(count, "file") + ")"));
    failed.print(terminal);
    terminal.print("%s answered. The answers are in %s.".formatted(answeredFiles(), target));
  }

  private String answeredFiles() {
    int count = csv.files();
    int answered = count - failed.count();
    String all = QuantityFormat.count(count, "file");
    return (answered == count ? all : QuantityFormat.count(answered) + " of " + all)
        + (answered == 1 ? " was" : " were");
  }
}
