package io.trainyard.engine.tuning;

import io.trainyard.engine.encoder.Adapters;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.Backpropagation;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.graph.Passes;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The tail of an encoder and a dense head, with their backward pass. The parameters are those of
 * the head in DL4J's order, and then the adapters.
 *
 * @param features the tensor that the head receives
 * @param outputs the sums of its last layer
 * @param gradient of the parameters, summed over the items
 */
record TuningGraph(Passes passes, String features, String outputs, String gradient) {
  static final String TRUNK = "trunk";
  static final String PARAMETERS = "parameters";
  static final String OUTPUT_GRADIENT = "outputGradient";

  /** Takes the units of each of the head's layers, the last one included. */
  static TuningGraph of(SplitEncoder encoder, List<Integer> units, WeightsSource weights)
      throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    graph.input(TRUNK, TensorType.FLOAT, List.of(encoder.trunkSize()));
    graph.input(OUTPUT_GRADIENT, TensorType.FLOAT, List.of(units.get(units.size() - 1)));
    List<Parameter> learning = parameters(encoder, units);
    graph.input(PARAMETERS, TensorType.FLOAT, List.of());
    Map<String, String> tensors = Parameter.cut(graph, PARAMETERS, learning);
    String features = encoder.addTail(graph, TRUNK, weights, tensors);
    String outputs = features;
    Iterator<String> head = tensors.values().iterator();
    for (int layer = 0; layer < units.size(); layer++) {
      outputs =
          dense(
              graph, layer == 0 ? outputs : graph.apply("Relu", outputs), head.next(), head.next());
    }
    String gradient = Backpropagation.add(graph, tensors.values(), outputs, OUTPUT_GRADIENT);
    return new TuningGraph(new Passes(graph, OUTPUT_GRADIENT), features, outputs, gradient);
  }

  static List<Parameter> parameters(SplitEncoder encoder, List<Integer> units) {
    List<Parameter> all = new ArrayList<>();
    for (int layer = 0; layer < units.size(); layer++) {
      int inputs = layer == 0 ? encoder.whole().size() : units.get(layer - 1);
      all.add(new Parameter("head." + layer + ".weight", units.get(layer), inputs));
      all.add(new Parameter("head." + layer + ".bias", 1, units.get(layer)));
    }
    all.addAll(Adapters.parametersOf(encoder.encoder()));
    return all;
  }

  private static String dense(OnnxGraph graph, String rows, String weight, String bias) {
    String forAllRows =
        graph.withGradient(
            bias,
            graph.apply("Identity", bias),
            gradient -> graph.apply("ReduceSum", gradient, graph.integers(0)));
    return graph.add("Gemm", List.of(rows, weight, forAllRows), OnnxAttribute.of("transB", 1));
  }
}
