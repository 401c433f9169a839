package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The input for recordings: their values as they were measured, with any number of steps. */
record RecordingInput(SeriesPreparation series) {
  static final String NAME = "recordings";

  /** Adds the input, and returns what {@link SeriesPreparation#item} makes of it. */
  String add(OnnxGraph graph) {
    int channels = series.channels().size();
    String measured = graph.input(NAME, TensorType.DOUBLE, List.of(channels, OnnxGraph.ANY_LENGTH));
    String centred = graph.add("Sub", List.of(measured, ofChannels(graph, Feature::mean)));
    String scaled = graph.add("Div", List.of(centred, ofChannels(graph, Feature::deviation)));
    String floats =
        graph.add("Cast", List.of(scaled), OnnxAttribute.of("to", TensorType.FLOAT.number()));
    float most = SeriesPreparation.MAX_STANDARDISED;
    return stretched(
        graph,
        graph.add(
            "Clip",
            List.of(floats, graph.floats(List.of(), -most), graph.floats(List.of(), most))));
  }

  private String ofChannels(OnnxGraph graph, ToDoubleFunction<Feature> value) {
    String row = graph.doubles(series.channels().stream().mapToDouble(value).toArray());
    return graph.add("Reshape", List.of(row, graph.integers(-1, 1)));
  }

  /** As pictures of one row, which every runtime can resize. */
  private String stretched(OnnxGraph graph, String recordings) {
    String rows = graph.add("Unsqueeze", List.of(recordings, graph.integers(2)));
    String others =
        graph.add(
            "Slice",
            List.of(graph.add("Shape", List.of(rows)), graph.integers(0), graph.integers(3)));
    String shape =
        graph.add(
            "Concat", List.of(others, graph.integers(series.steps())), OnnxAttribute.of("axis", 0));
    String resized =
        graph.add(
            "Resize",
            List.of(rows, "", "", shape),
            OnnxAttribute.of("mode", "linear"),
            OnnxAttribute.of("coordinate_transformation_mode", "align_corners"));
    return graph.add("Squeeze", List.of(resized, graph.integers(2)));
  }

  /** For a table with the columns kind, name, type and shape. */
  String tableRow() {
    return "| input | `%s` | float64 | items x %d x steps |"
        .formatted(NAME, series.channels().size());
  }

  String about() {
    SeriesSource.Windows windows = series.source().windows();
    return """
        A recording has these channels, in this order and in the units of the training data: %s. \
        The graph stretches it to %d steps.%s Its steps must be evenly spaced and have no gaps; \
        `trainyard predict` fills gaps with straight lines. For the programs, RECORDING is a text \
        file with a line for each step, which has the values of the channels with commas between them."""
        .formatted(
            series.channelNames().stream().map(Words::safe).collect(Collectors.joining(", ")),
            series.steps(),
            windows == null
                ? ""
                : " The model learned from windows of %d rows.".formatted(windows.length()));
  }
}
