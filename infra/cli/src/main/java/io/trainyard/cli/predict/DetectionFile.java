package io.trainyard.cli.predict;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.label.ObjectTotals;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.BoxCsv;
import io.trainyard.contract.internal.label.CocoFile;
import io.trainyard.contract.model.Prediction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Saves the objects that a detector finds, as COCO or as CSV with a row for each box. */
final class DetectionFile implements PredictionView {
  private final Path target;
  private final List<String> classes;
  private final int expected;
  private final TerminalOutput terminal;
  private final StringBuilder csv = new StringBuilder(BoxCsv.HEADER);
  private final Map<Path, CocoFile.Picture> pictures = new LinkedHashMap<>();
  private final ObjectTotals totals = new ObjectTotals();
  private final FailedFiles failed = new FailedFiles();

  /**
   * @param expected how many files will come, for the progress
   */
  DetectionFile(Path target, List<String> classes, int expected, TerminalOutput terminal) {
    this.target = target;
    this.classes = classes;
    this.expected = expected;
    this.terminal = terminal;
    showProgress();
  }

  @Override
  public void show(Path file, Prediction prediction) {
    PredictedObjects objects = Objects.requireNonNull(prediction.objects());
    csv.append(BoxCsv.lines(file, objects));
    pictures.put(
        file, new CocoFile.Picture(Objects.requireNonNull(prediction.picture()), objects.boxes()));
    totals.add(objects);
    showProgress();
  }

  @Override
  public void showText(String text, Prediction prediction) {
    throw new IllegalStateException("a detector has answered a text");
  }

  @Override
  public void failed(Path file, String sentence) {
    failed.add(file, sentence);
    csv.append(BoxCsv.lines(file, null));
  }

  private void showProgress() {
    int done = totals.pictures() + failed.count();
    redraw(
        "Finding objects: %s of %s"
            .formatted(QuantityFormat.count(done), QuantityFormat.count(expected, "picture")));
  }

  private void redraw(String text) {
    if (terminal.interactive()) {
      terminal.redraw(text);
    }
  }

  @Override
  public void close() {
    redraw("");
    failed.print(terminal);
    boolean coco = CocoFile.matches(target);
    if (coco && pictures.isEmpty()) {
      return;
    }
    try {
      Files.write(
          target,
          coco ? CocoFile.of(classes, pictures) : csv.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UsageException("\"" + target + "\" cannot be written: " + e.getMessage() + ".", e);
    }
    if (!pictures.isEmpty()) {
      terminal.print(totals.sentence());
    }
    terminal.print("The answers are in " + Words.safe(target.toString()) + ".");
  }
}
