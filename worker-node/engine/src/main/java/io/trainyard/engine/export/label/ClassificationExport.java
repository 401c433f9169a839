package io.trainyard.engine.export.label;

import io.trainyard.contract.model.Threshold;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Exports the outputs of a classifier: the name of the predicted class, and all probabilities.
 *
 * @param threshold see {@link Threshold}; null if the most probable class wins
 */
public record ClassificationExport(List<String> labels, @Nullable Double threshold)
    implements LabelExport {
  @Override
  public void addOutputs(OnnxGraph graph, String probabilities) {
    String classIndices =
        threshold == null
            ? mostProbable(graph, probabilities)
            : byThreshold(graph, probabilities, threshold);
    String label = graph.apply("Gather", graph.texts(labels), classIndices);
    graph.output("label", label, TensorType.STRING, List.of());
    graph.output("probabilities", probabilities, TensorType.FLOAT, List.of(labels.size()));
  }

  private static String byThreshold(OnnxGraph graph, String probabilities, double threshold) {
    String second = graph.columns(probabilities, 1);
    String reached = graph.apply("GreaterOrEqual", second, graph.scalar(threshold));
    String classes = graph.cast(reached, TensorType.INT64);
    return graph.reshape(classes, -1);
  }

  private static String mostProbable(OnnxGraph graph, String probabilities) {
    return graph.add(
        "ArgMax",
        List.of(probabilities),
        OnnxAttribute.of("axis", 1),
        OnnxAttribute.of("keepdims", 0));
  }

  @Override
  public Templates templates() {
    Templates templates =
        Templates.beside(ClassificationExport.class, "classes/")
            .with("printed", "the most probable class and its probability")
            .with("contained", "the names of the classes")
            .with("variables", "label, probabilities")
            .with("classes", labels.size())
            .withList("labels", labels.stream().map(Templates::cell))
            .withOptional("threshold", threshold);
    return threshold == null
        ? templates
        : templates
            .with("graphThreshold", (double) threshold.floatValue())
            .with("first", Templates.cell(labels.get(0)))
            .with("second", Templates.cell(labels.get(1)));
  }

  @Override
  public boolean assessmentRevealsItems() {
    return false;
  }
}
