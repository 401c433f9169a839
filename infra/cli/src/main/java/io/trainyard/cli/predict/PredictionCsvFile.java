package io.trainyard.cli.predict;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.label.ClassColumns;
import io.trainyard.contract.internal.text.ItemSentences;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.Remarks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Saves a line per file as CSV; a file that could not be classified has no prediction. */
final class PredictionCsvFile implements PredictionView {
  private final Path target;
  private final TerminalOutput terminal;
  private final List<List<String>> rows = new ArrayList<>();
  private List<String> answers = List.of("prediction", "probability");
  private List<String> ofClasses = List.of();
  private final Map<String, Integer> preparations = new LinkedHashMap<>();
  private final FailedFiles failed = new FailedFiles();

  PredictionCsvFile(Path target, TerminalOutput terminal) {
    this.target = target;
    this.terminal = terminal;
  }

  @Override
  public void show(Path file, Prediction prediction) {
    add(file.toString(), marked(prediction));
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
    add(text, marked(prediction));
  }

  @Override
  public void failed(Path file, String sentence) {
    failed.add(file, sentence);
    add(file.toString(), List.of());
  }

  private List<String> marked(Prediction prediction) {
    List<String> answer = cells(prediction);
    return joined(
        answer,
        Remarks.cell(prediction.unfamiliar()),
        ofClasses.isEmpty() ? List.of() : ClassColumns.cells(prediction.classes()));
  }

  private static List<String> joined(List<String> answer, String mark, List<String> last) {
    return Stream.of(answer, List.of(mark), last).flatMap(List::stream).toList();
  }

  private List<String> cells(Prediction prediction) {
    PredictedNumber number = prediction.number();
    if (number != null) {
      answers = PredictedNumber.COLUMNS;
      return number.cells();
    }
    PredictedTags tags = prediction.tags();
    if (tags != null) {
      answers =
          PredictedTags.columns(
              PredictedTags.inOrder(prediction.classes()).map(ClassProbability::label));
      return tags.cells(prediction.classes());
    }
    ofClasses = ClassColumns.names(prediction.classes());
    ClassProbability best = prediction.classes().get(0);
    return List.of(best.label(), best.shortText());
  }

  private void add(String item, List<String> cells) {
    rows.add(row(item, cells));
  }

  private static List<String> row(String first, List<String> others) {
    return Stream.concat(Stream.of(first), others.stream()).toList();
  }

  /** A file that has failed gets empty cells. */
  private String line(List<String> row) {
    return Csv.lineWithoutFormulas(
        row.size() > 1
            ? row
            : row(row.get(0), Collections.nCopies(answers.size() + 1 + ofClasses.size(), "")));
  }

  @Override
  public void close() {
    if (rows.isEmpty()) {
      return;
    }
    try {
      Files.writeString(
          target,
          rows.stream()
              .map(this::line)
              .collect(
                  Collectors.joining(
                      "", line(row("file", joined(answers, Remarks.UNFAMILIAR, ofClasses))), "")));
    } catch (IOException e) {
      throw new UsageException("\"" + target + "\" cannot be written: " + e.getMessage() + ".", e);
    }
    preparations.forEach(
        (done, count) -> terminal.notice(done + " (" + QuantityFormat.count(count, "file") + ")"));
    failed.print(terminal);
    terminal.print("%s answered. The answers are in %s.".formatted(answeredFiles(), target));
  }

  private String answeredFiles() {
    int count = rows.size();
    int answered = count - failed.count();
    String all = QuantityFormat.count(count, "file");
    return (answered == count ? all : QuantityFormat.count(answered) + " of " + all)
        + (answered == 1 ? " was" : " were");
  }
}
