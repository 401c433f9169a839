package io.trainyard.cli.predict;

import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.label.ObjectTotals;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.ItemSentences;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.Prediction;
import java.nio.file.Path;
import java.util.Locale;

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
    String model = ModelText.of(prediction);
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
}
