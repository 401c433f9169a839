package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.NetworkConfiguration;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onnx.Onnx.ModelProto;

/** Converts a trained model to the content of an ONNX file. */
final class OnnxConverter {
  private OnnxConverter() {}

  /**
   * Creates the file's content. The parameters are read when it is written.
   *
   * @param preparation how items are made from rows or pictures
   */
  static ModelProto of(ModelParameters model, Preparation preparation, WeightsSource weights)
      throws IOException {
    ModelProvenance provenance = model.provenance();
    NetworkLayout layout = provenance.layout();
    OnnxGraph graph =
        provenance.embedding().isPresent() ? OnnxGraph.forEncoders() : new OnnxGraph();
    String items = items(graph, provenance, preparation, weights);
    String probabilities =
        NetworkLayers.add(
            graph,
            NetworkConfiguration.of(layout, provenance.hyperparameters()),
            model.values(),
            items);
    graph.output("label", labels(graph, provenance, probabilities), TensorType.STRING, List.of());
    graph.output(
        "probabilities", probabilities, TensorType.FLOAT, List.of(layout.target().outputs()));
    return graph.toModel(provenance.versions().trainyard(), metadata(provenance));
  }

  /** Like {@link #of}, but the graph ends before the network, with the numbers that it takes. */
  static ModelProto encoder(
      ModelProvenance provenance, Preparation preparation, WeightsSource weights)
      throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    String items = items(graph, provenance, preparation, weights);
    graph.output("features", items, TensorType.FLOAT, provenance.layout().itemShape().dimensions());
    return graph.toModel(provenance.versions().trainyard(), Map.of());
  }

  private static String items(
      OnnxGraph graph, ModelProvenance provenance, Preparation preparation, WeightsSource weights)
      throws IOException {
    Embedding step = provenance.embedding().orElse(null);
    if (step instanceof PictureEmbedding pictures) {
      return pictures.addTo(graph, ByteItemInput.scaled(graph, pictures.picture()), weights);
    }
    if (step instanceof TextEmbedding texts) {
      return new TextInputs(texts).add(graph, weights);
    }
    return preparation instanceof TablePreparation table
        ? ColumnInputs.add(graph, table)
        : ByteItemInput.add(graph, provenance.layout());
  }

  private static String labels(OnnxGraph graph, ModelProvenance provenance, String probabilities) {
    String best =
        graph.add(
            "ArgMax",
            List.of(probabilities),
            OnnxAttribute.of("axis", 1),
            OnnxAttribute.of("keepdims", 0));
    return graph.add("Gather", List.of(graph.texts(provenance.labels()), best));
  }

  /** The class names in the order of the probabilities, and where the model comes from. */
  private static Map<String, String> metadata(ModelProvenance provenance) {
    Map<String, String> metadata = new LinkedHashMap<>();
    metadata.put("labels", json(provenance.labels()));
    metadata.put("dataset", provenance.datasetId());
    return metadata;
  }

  private static String json(Object value) {
    return new String(Json.bytes(value), StandardCharsets.UTF_8);
  }
}
