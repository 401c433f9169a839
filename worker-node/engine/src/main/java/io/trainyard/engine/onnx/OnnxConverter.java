package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.Remarks;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.engine.encoder.RecordingEmbedding;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.familiarity.Familiarity;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.NetworkConfiguration;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.targets.Numbers;
import io.trainyard.engine.targets.Temperature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onnx.Onnx.ModelProto;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;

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
    String answers =
        calibrated(
            graph,
            meanAnswers(graph, model, ByteItemInput.inNetworkOrder(graph, layout, items)),
            provenance);
    if (layout.target() instanceof Numbers numbers) {
      NumberOutputs.add(graph, answers, numbers.label().targets(), provenance.rangeMargin());
    } else {
      graph.output("label", labels(graph, model, answers), TensorType.STRING, List.of());
      graph.output("probabilities", answers, TensorType.FLOAT, List.of(layout.target().outputs()));
    }
    Familiarity test = model.familiarity();
    if (test != null) {
      String rows = graph.add("Flatten", List.of(items));
      graph.output(
          Remarks.UNFAMILIAR,
          test.addTo(graph, rows, provenance.kind().columns()),
          TensorType.BOOL,
          List.of());
    }
    return graph.toModel(provenance.versions().trainyard(), metadata(provenance));
  }

  private static String meanAnswers(OnnxGraph graph, ModelParameters model, String items) {
    ModelProvenance provenance = model.provenance();
    MultiLayerConfiguration layers =
        NetworkConfiguration.of(provenance.layout(), provenance.hyperparameters());
    List<String> answers =
        model.networks().stream().map(one -> NetworkLayers.add(graph, layers, one, items)).toList();
    return answers.size() == 1 ? answers.get(0) : graph.add("Mean", answers);
  }

  private static String calibrated(OnnxGraph graph, String answers, ModelProvenance provenance) {
    Double temperature = provenance.temperature();
    if (temperature == null) {
      return answers;
    }
    String positive =
        graph.add("Max", List.of(answers, graph.floats(List.of(), Temperature.MIN_PROBABILITY)));
    String sums = graph.add("Log", List.of(positive));
    return graph.add(
        "Softmax",
        List.of(
            graph.add("Div", List.of(sums, graph.floats(List.of(), temperature.floatValue())))));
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

  /**
   * Adds the inputs, and returns the numbers that the network receives, in the order of an item.
   */
  private static String items(
      OnnxGraph graph, ModelProvenance provenance, Preparation preparation, WeightsSource weights)
      throws IOException {
    Embedding step = provenance.embedding().orElse(null);
    if (preparation instanceof SeriesPreparation series) {
      String recordings = new RecordingInput(series).add(graph);
      return step instanceof RecordingEmbedding convolutions
          ? convolutions.addTo(graph, recordings)
          : recordings;
    }
    if (step instanceof PictureEmbedding pictures) {
      return pictures.addTo(graph, ByteItemInput.scaled(graph, pictures.picture()), weights);
    }
    if (step instanceof TextEmbedding texts) {
      return new TextInputs(texts).add(graph, weights);
    }
    return preparation instanceof TablePreparation table
        ? ColumnInputs.add(graph, table)
        : ByteItemInput.scaled(graph, provenance.layout().itemShape());
  }

  private static String labels(OnnxGraph graph, ModelParameters model, String probabilities) {
    Double threshold = model.threshold();
    String chosen =
        threshold == null
            ? mostProbable(graph, probabilities)
            : byThreshold(graph, probabilities, threshold);
    return graph.add("Gather", List.of(graph.texts(model.provenance().labels()), chosen));
  }

  private static String byThreshold(OnnxGraph graph, String probabilities, double threshold) {
    String second =
        graph.add("Gather", List.of(probabilities, graph.integers(1)), OnnxAttribute.of("axis", 1));
    String reached =
        graph.add("GreaterOrEqual", List.of(second, graph.floats(List.of(), (float) threshold)));
    String classes =
        graph.add("Cast", List.of(reached), OnnxAttribute.of("to", TensorType.INT64.number()));
    return graph.add("Reshape", List.of(classes, graph.integers(-1)));
  }

  private static String mostProbable(OnnxGraph graph, String probabilities) {
    return graph.add(
        "ArgMax",
        List.of(probabilities),
        OnnxAttribute.of("axis", 1),
        OnnxAttribute.of("keepdims", 0));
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
