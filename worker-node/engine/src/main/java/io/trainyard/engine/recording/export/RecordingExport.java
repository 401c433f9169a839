package io.trainyard.engine.recording.export;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.RecordingEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Exports a model of recordings. The input has the raw values with the shape (batch, channel,
 * step), and any number of steps.
 */
public record RecordingExport(SeriesPreparation series, Optional<Embedding> embedding)
    implements KindExport, OnnxInputs {
  public static final String NAME = "recordings";

  @Override
  public Templates readme() {
    return templates()
        .with("arguments", "MODEL.zip RECORDING")
        .with("printedFor", "recording")
        .withList("means", series.channels().stream().map(Feature::mean))
        .withList("deviations", series.channels().stream().map(Feature::deviation));
  }

  @Override
  public OnnxInputs onnx() {
    return this;
  }

  @Override
  public Templates templates() {
    SeriesSource.Windows windows = series.source().windows();
    return Templates.beside(RecordingExport.class)
        .with("argument", " RECORDING")
        .with("channels", series.channels().size())
        .withList("channelNames", series.channelNames().stream().map(Words::safe))
        .with("steps", series.steps())
        .withOptional("window", windows == null ? null : windows.length());
  }

  @Override
  public String addTo(OnnxGraph graph, WeightsSource weights) {
    String items = items(graph);
    return embedding.orElse(null) instanceof RecordingEmbedding convolutions
        ? convolutions.addTo(graph, items)
        : items;
  }

  /** Adds the input, and returns what {@link SeriesPreparation#item} makes of it. */
  private String items(OnnxGraph graph) {
    int channels = series.channels().size();
    String measured = graph.input(NAME, TensorType.DOUBLE, List.of(channels, OnnxGraph.ANY_LENGTH));
    String centred = graph.apply("Sub", measured, ofChannels(graph, Feature::mean));
    String scaled = graph.apply("Div", centred, ofChannels(graph, Feature::deviation));
    String floats = graph.cast(scaled, TensorType.FLOAT);
    float limit = SeriesPreparation.MAX_STANDARDISED;
    return stretched(graph, graph.apply("Clip", floats, graph.scalar(-limit), graph.scalar(limit)));
  }

  private String ofChannels(OnnxGraph graph, ToDoubleFunction<Feature> value) {
    String row = graph.doubles(series.channels().stream().mapToDouble(value).toArray());
    return graph.reshape(row, -1, 1);
  }

  /**
   * Resamples the steps by treating each recording as a picture of one row, which every runtime can
   * resize.
   */
  private String stretched(OnnxGraph graph, String recordings) {
    String rows = graph.apply("Unsqueeze", recordings, graph.integers(2));
    String others =
        graph.apply("Slice", graph.apply("Shape", rows), graph.integers(0), graph.integers(3));
    String shape = graph.concat(0, others, graph.integers(series.steps()));
    String resized =
        graph.add(
            "Resize",
            List.of(rows, "", "", shape),
            OnnxAttribute.of("mode", "linear"),
            OnnxAttribute.of("coordinate_transformation_mode", "align_corners"));
    return graph.apply("Squeeze", resized, graph.integers(2));
  }
}
