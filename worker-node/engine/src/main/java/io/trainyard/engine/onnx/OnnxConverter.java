package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.NetworkConfiguration;
import io.trainyard.engine.model.NetworkLayout;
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
  static ModelProto of(ModelParameters model, Preparation preparation) {
    ModelProvenance provenance = model.provenance();
    NetworkLayout layout = provenance.layout();
    OnnxGraph graph = new OnnxGraph();
    String items =
        preparation instanceof TablePreparation table
            ? ColumnInputs.add(graph, table)
            : ByteItemInput.add(graph, layout);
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
