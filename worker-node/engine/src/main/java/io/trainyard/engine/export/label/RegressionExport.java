package io.trainyard.engine.export.label;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.targets.RegressionLoss;
import io.trainyard.engine.targets.TweedieLoss;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Exports the outputs of a regressor: the prediction and the bounds of its prediction interval. */
public record RegressionExport(String name, RegressionLoss loss, double shift, double margin)
    implements LabelExport {
  @Override
  public void addOutputs(OnnxGraph graph, String outputs) {
    String doubles = graph.cast(outputs, TensorType.DOUBLE);
    String corrected = clip(graph, applyConstant(graph, "Add", doubles, shift));
    List<RegressionLoss.IntervalBound> bounds = bounds().toList();
    for (int i = 0; i < bounds.size(); i++) {
      String output = clip(graph, applyConstant(graph, "Add", corrected, bounds.get(i).shift()));
      graph.output(
          PredictedNumber.COLUMNS.get(i),
          applyConstant(graph, "Mul", value(graph, output), bounds.get(i).factor()),
          TensorType.DOUBLE,
          List.of(1));
    }
  }

  private Stream<RegressionLoss.IntervalBound> bounds() {
    return Stream.of(0.0, -margin, margin).map(loss::intervalBound);
  }

  private String clip(OnnxGraph graph, String output) {
    return applyConstant(
        graph,
        "Max",
        applyConstant(graph, "Min", output, loss.scaling().most()),
        loss.scaling().least());
  }

  private String value(OnnxGraph graph, String output) {
    String unscaled =
        applyConstant(
            graph,
            "Add",
            applyConstant(graph, "Mul", output, loss.scaling().deviation()),
            loss.scaling().mean());
    Double offset = loss.scaling().logOffset();
    return offset == null
        ? unscaled
        : applyConstant(graph, "Sub", graph.apply("Exp", unscaled), offset);
  }

  /** Applies a binary operator to a tensor and a constant. */
  private static String applyConstant(
      OnnxGraph graph, String operator, String tensor, double number) {
    return graph.apply(operator, tensor, graph.doubles(number));
  }

  @Override
  public Templates templates() {
    return Templates.beside(RegressionExport.class, "numbers/")
        .with("printed", "the prediction and the ends of its range")
        .with("contained", "of the answer")
        .withList("variables", PredictedNumber.COLUMNS.stream())
        .with("labelName", Words.safe(name))
        .with("least", loss.scaling().least())
        .with("most", loss.scaling().most())
        .with("mean", loss.scaling().mean())
        .with("deviation", loss.scaling().deviation())
        .with("shift", shift)
        .with(
            "ends",
            bounds()
                .map(bound -> "{" + bound.shift() + ", " + bound.factor() + "}")
                .collect(Collectors.joining(", ")))
        .with(
            "meaning",
            loss instanceof TweedieLoss || loss.scaling().logOffset() == null
                ? "an expected value"
                : "a typical value")
        .withOptional("logOffset", loss.scaling().logOffset());
  }

  @Override
  public boolean assessmentRevealsItems() {
    return true;
  }
}
