package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/** The outputs of a model that predicts a number: the prediction and the ends of its range. */
final class NumberOutputs {
  static final String ABOUT =
      "The prediction is in the unit of the label. About nine times in ten, the true number is between low and high.";

  private NumberOutputs() {}

  static void add(OnnxGraph graph, String answers, NumberLabel.Targets targets, double margin) {
    String wide =
        graph.add("Cast", List.of(answers), OnnxAttribute.of("to", TensorType.DOUBLE.number()));
    String centre = limited(graph, wide, targets);
    double[] shifts = {0, -margin, margin};
    for (int i = 0; i < shifts.length; i++) {
      String target = limited(graph, with(graph, "Add", centre, shifts[i]), targets);
      graph.output(
          PredictedNumber.COLUMNS.get(i),
          value(graph, target, targets),
          TensorType.DOUBLE,
          List.of(1));
    }
  }

  private static String limited(OnnxGraph graph, String target, NumberLabel.Targets targets) {
    return with(graph, "Max", with(graph, "Min", target, targets.most()), targets.least());
  }

  private static String value(OnnxGraph graph, String target, NumberLabel.Targets targets) {
    String x = with(graph, "Add", with(graph, "Mul", target, targets.deviation()), targets.mean());
    Double offset = targets.logOffset();
    return offset == null ? x : with(graph, "Sub", graph.add("Exp", List.of(x)), offset);
  }

  private static String with(OnnxGraph graph, String operator, String tensor, double number) {
    return graph.add(operator, List.of(tensor, graph.doubles(number)));
  }
}
