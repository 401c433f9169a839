package io.trainyard.engine.export.label;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/** The outputs of a model that predicts a number: the prediction and the ends of its range. */
public record NumberExport(String name, NumberLabel.Targets targets, double margin)
    implements LabelExport {
  @Override
  public void addOutputs(OnnxGraph graph, String answers) {
    String wide = graph.cast(answers, TensorType.DOUBLE);
    String centre = limited(graph, wide);
    double[] shifts = {0, -margin, margin};
    for (int i = 0; i < shifts.length; i++) {
      String target = limited(graph, with(graph, "Add", centre, shifts[i]));
      graph.output(
          PredictedNumber.COLUMNS.get(i), value(graph, target), TensorType.DOUBLE, List.of(1));
    }
  }

  private String limited(OnnxGraph graph, String target) {
    return with(graph, "Max", with(graph, "Min", target, targets.most()), targets.least());
  }

  private String value(OnnxGraph graph, String target) {
    String x = with(graph, "Add", with(graph, "Mul", target, targets.deviation()), targets.mean());
    Double offset = targets.logOffset();
    return offset == null ? x : with(graph, "Sub", graph.apply("Exp", x), offset);
  }

  private static String with(OnnxGraph graph, String operator, String tensor, double number) {
    return graph.apply(operator, tensor, graph.doubles(number));
  }

  @Override
  public Templates templates() {
    return Templates.beside(NumberExport.class, "numbers/")
        .with("printed", "the prediction and the ends of its range")
        .with("contained", "of the answer")
        .withList("variables", PredictedNumber.COLUMNS.stream())
        .with("labelName", Words.safe(name))
        .with("least", targets.least())
        .with("most", targets.most())
        .with("mean", targets.mean())
        .with("deviation", targets.deviation())
        .with("margin", margin)
        .withOptional("logOffset", targets.logOffset());
  }

  @Override
  public boolean assessmentRevealsItems() {
    return true;
  }
}
