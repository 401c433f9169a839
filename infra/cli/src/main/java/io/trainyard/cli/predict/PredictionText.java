package io.trainyard.cli.predict;

import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.label.ObjectTotals;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.ItemSentences;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.Prediction.Stage;
import io.trainyard.contract.model.PredictionList;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints a line per prediction, below a line that describes the model. */
final class PredictionText implements PredictionView {
  private final TerminalOutput terminal;
  private final int top;
  private final FailedFiles failed = new FailedFiles();
  private final ObjectTotals totals = new ObjectTotals();
  private String lastModel = "";

  PredictionText(TerminalOutput terminal, int top) {
    this.terminal = terminal;
    this.top = top;
  }

  @Override
  public void show(Path file, Prediction prediction) {
    show(Words.safe(file.toString()), prediction);
  }

  @Override
  public void showText(String text, Prediction prediction) {
    show("\"" + Words.printable(text.replaceAll("\\s+", " ")) + "\"", prediction);
  }

  private void show(String name, Prediction prediction) {
    String model = modelOf(prediction);
    if (!model.equals(lastModel)) {
      terminal.print(terminal.style().dim(model));
      lastModel = model;
    }
    ItemPrediction answer = prediction.asItem();
    terminal.print(
        name
            + "  "
            + LabelPresenter.of(LabelType.kindOf(answer)).answer(answer, top)
            + terminal
                .style()
                .dim(String.format(Locale.ROOT, "  %.1f ms", prediction.milliseconds())));
    if (prediction.objects() != null) {
      totals.add(prediction.objects());
    }
    ItemSentences.PLAIN
        .picture(prediction.picture())
        .ifPresent(done -> terminal.print(terminal.style().dim("  " + done)));
    prediction.remarks().forEach(remark -> terminal.print("  " + Words.safe(remark)));
  }

  @Override
  public void failed(Path file, String sentence) {
    failed.add(file, sentence);
  }

  @Override
  public void close() {
    if (totals.pictures() > 1) {
      terminal.print(totals.sentence());
    }
    failed.print(terminal);
  }

  /** Names the model without its type: the answer does not say if it has trees or an encoder. */
  static String modelOf(Prediction prediction) {
    return modelOf(
        prediction.runId(),
        prediction.runName(),
        prediction.stage(),
        prediction.iteration(),
        prediction.epoch());
  }

  static String modelOf(PredictionList list) {
    return modelOf(list.runId(), list.runName(), list.stage(), list.iteration(), list.epoch());
  }

  private static String modelOf(
      String run, @Nullable String name, Stage stage, long iteration, int epoch) {
    return "Run %s%s, %s, iteration %s (epoch %s)"
        .formatted(
            run,
            name == null ? "" : " (" + Words.printable(name) + ")",
            stage == Stage.FINAL ? "final model" : "newest checkpoint",
            QuantityFormat.count(iteration),
            epoch);
  }
}
