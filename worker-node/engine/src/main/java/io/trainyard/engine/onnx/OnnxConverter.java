package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.model.Remarks;
import io.trainyard.engine.architecture.MirrorAveraging;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.trees.OnnxTrees;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.targets.TemperatureScaling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import onnx.Onnx.ModelProto;

/** Converts a trained model to the content of an ONNX file. */
final class OnnxConverter {
  private OnnxConverter() {}

  /** Creates the content of the file. The parameters are not read until it is written. */
  static ModelProto of(ModelParameters model, OnnxInputs inputs, WeightsSource weights)
      throws IOException {
    ModelProvenance provenance = model.provenance();
    NetworkLayout layout = provenance.layout();
    OnnxGraph graph =
        provenance.embedding().isPresent() ? OnnxGraph.forEncoders() : new OnnxGraph();
    String items = inputs.addTo(graph, weights);
    String ordered = inNetworkOrder(graph, layout, items);
    String mean =
        layout
            .mirrorAveraging(provenance.hyperparameters())
            .map(averaging -> meanWithMirrorImages(graph, model, averaging, ordered))
            .orElseGet(() -> meanOutputs(graph, model, ordered));
    String outputs = calibrated(graph, mean, provenance);
    ModelKinds.labelExport(provenance, model.threshold()).addOutputs(graph, outputs);
    NoveltyDetector noveltyDetector = model.familiarity();
    if (noveltyDetector != null) {
      String rows = graph.apply("Flatten", items);
      graph.output(
          Remarks.UNFAMILIAR,
          noveltyDetector.addTo(graph, rows, provenance.kind().columns()),
          TensorType.BOOL,
          List.of());
    }
    return graph.toModel(provenance.versions().trainyard(), metadata(provenance));
  }

  private static String inNetworkOrder(OnnxGraph graph, NetworkLayout layout, String items) {
    List<Integer> shape = layout.networkShape();
    return switch (layout.architecture().inputFormat()) {
      case FLAT -> graph.apply("Flatten", items);
      case CHANNELS_BY_STEPS -> items;
      case TOKEN_MAP -> graph.reshape(items, -1, shape.get(0), shape.get(1), shape.get(2));
      case CHANNELS_FIRST ->
          graph.transpose(
              graph.reshape(items, -1, shape.get(1), shape.get(2), shape.get(0)), 0, 3, 1, 2);
      case ROWS_AS_STEPS ->
          graph.transpose(graph.reshape(items, -1, shape.get(1), shape.get(0)), 0, 2, 1);
    };
  }

  /** The mirror images join the batch, so that the file has the weights only once. */
  private static String meanWithMirrorImages(
      OnnxGraph graph, ModelParameters model, MirrorAveraging averaging, String items) {
    int columns = averaging.columns();
    String reversed =
        graph.columns(
            graph.reshape(items, -1, columns, averaging.stride()),
            LongStream.range(0, columns).map(column -> columns - 1 - column).toArray());
    String mirrored = graph.apply("Reshape", reversed, graph.apply("Shape", items));
    String outputs = meanOutputs(graph, model, graph.concat(0, items, mirrored));
    List<String> halves = graph.addWithTwoOutputs("Split", outputs);
    return graph.add("Mean", halves);
  }

  private static String meanOutputs(OnnxGraph graph, ModelParameters model, String items) {
    ModelProvenance provenance = model.provenance();

    List<String> outputs = new ArrayList<>();
    for (ByteBuffer network : model.networks()) {
      String networkOutputs = OnnxLayers.add(graph, provenance.layout(), network, items);
      outputs.add(OnnxTrees.blend(graph, model.trees().get(outputs.size()), items, networkOutputs));
    }
    return outputs.size() == 1 ? outputs.get(0) : graph.add("Mean", outputs);
  }

  private static String calibrated(OnnxGraph graph, String outputs, ModelProvenance provenance) {
    Double temperature = provenance.temperature();
    if (temperature == null) {
      return outputs;
    }
    String clipped = graph.apply("Max", outputs, graph.scalar(TemperatureScaling.MIN_PROBABILITY));
    String logits = graph.apply("Log", clipped);
    return graph.apply(
        "Softmax", graph.apply("Div", logits, graph.scalar(temperature.floatValue())));
  }

  /**
   * Works like {@link #of}, but the graph ends with the features that the network would receive.
   */
  static ModelProto encoder(ModelProvenance provenance, OnnxInputs inputs, WeightsSource weights)
      throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    String items = inputs.addTo(graph, weights);
    graph.output("features", items, TensorType.FLOAT, provenance.layout().itemShape().dimensions());
    return graph.toModel(provenance.versions().trainyard(), Map.of());
  }

  /** Returns the class names in the order of the probabilities, and the id of the dataset. */
  private static Map<String, String> metadata(ModelProvenance provenance) {
    Map<String, String> metadata = new LinkedHashMap<>();
    metadata.put("labels", Json.text(provenance.labels()));
    metadata.put("dataset", provenance.datasetId());
    return metadata;
  }
}
