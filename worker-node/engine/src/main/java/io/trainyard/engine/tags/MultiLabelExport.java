package io.trainyard.engine.tags;

import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.PlattScaling;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Exports the outputs of a multi-label model: the names of the predicted tags, and all
 * probabilities.
 */
public record MultiLabelExport(List<String> labels, Calibration calibration)
    implements LabelExport {

  @Override
  public void addOutputs(OnnxGraph graph, String outputs) {
    String probabilities = calibration.tags() == null ? outputs : calibrated(graph, outputs);
    String predicted =
        graph.apply(
            "GreaterOrEqual", probabilities, constantPerTag(graph, PlattScaling::threshold));
    String mask = graph.cast(predicted, TensorType.INT64);
    String nameIndices = graph.integers(LongStream.rangeClosed(1, labels.size()).toArray());
    String names = graph.texts(Stream.concat(Stream.of(""), labels.stream()).toList());
    String tags = graph.apply("Gather", names, graph.apply("Mul", mask, nameIndices));
    graph.output("tags", tags, TensorType.STRING, List.of(labels.size()));
    graph.output("probabilities", probabilities, TensorType.FLOAT, List.of(labels.size()));
  }

  private String calibrated(OnnxGraph graph, String outputs) {
    String min = graph.scalar(PlattScaling.MIN_PROBABILITY);
    String max = graph.scalar(1 - PlattScaling.MIN_PROBABILITY);
    String positive = graph.apply("Clip", outputs, min, max);
    String negative = graph.apply("Sub", graph.scalar(1), positive);
    String logits = graph.apply("Log", graph.apply("Div", positive, negative));
    String scaled = graph.apply("Mul", logits, constantPerTag(graph, PlattScaling::slope));
    return graph.apply(
        "Sigmoid", graph.apply("Add", scaled, constantPerTag(graph, PlattScaling::offset)));
  }

  private String constantPerTag(OnnxGraph graph, Function<PlattScaling, Float> parameter) {
    float[] values = new float[labels.size()];
    for (int tag = 0; tag < values.length; tag++) {
      values[tag] = parameter.apply(calibration.plattScaling(tag));
    }
    return graph.row(values);
  }

  @Override
  public Templates templates() {
    return Templates.beside(MultiLabelExport.class)
        .with("printed", "the tags, joined by `|`,")
        .with("contained", "the names and thresholds of the tags")
        .with("variables", "tags, probabilities")
        .with("classes", labels.size())
        .with("least", PlattScaling.MIN_PROBABILITY)
        .withList("labels", labels.stream().map(Templates::cell))
        .withList("slopes", texts(PlattScaling::slope))
        .withList("offsets", texts(PlattScaling::offset))
        .withList("thresholds", texts(PlattScaling::threshold));
  }

  private Stream<String> texts(Function<PlattScaling, Float> parameter) {
    return IntStream.range(0, labels.size())
        .mapToObj(calibration::plattScaling)
        .map(parameter)
        .map(String::valueOf);
  }

  @Override
  public boolean assessmentRevealsItems() {
    return false;
  }
}
