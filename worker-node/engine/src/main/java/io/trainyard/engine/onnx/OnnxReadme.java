package io.trainyard.engine.onnx;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.SumsSentences;
import io.trainyard.contract.score.Estimate;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.ModelReadme;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onnx.Onnx.ModelProto;
import onnx.Onnx.TensorProto;
import onnx.Onnx.TypeProto;
import onnx.Onnx.ValueInfoProto;
import org.jspecify.annotations.Nullable;

/** Collects the templates and values for the README and the example programs of an ONNX export. */
final class OnnxReadme {
  private static final Map<String, String> TYPE_NAMES =
      Map.of("string", "text", "float", "float32", "double", "float64");

  private OnnxReadme() {}

  /**
   * Returns the templates for a whole model. The names of the outputs are read from its graph,
   * because a column may already have taken the usual name.
   */
  static Templates templates(ModelParameters model, OnnxInputs inputs, ModelProto graph) {
    List<ValueInfoProto> outputs = graph.getGraph().getOutputList();
    int last = outputs.size() - 1;
    Optional<Estimate> estimate = Optional.ofNullable(model.estimate());
    return templates(model.provenance(), model.threshold(), inputs)
        .with("outputs", outputs.stream().map(OnnxReadme::row).toList())
        .with("trees", !model.trees().get(0).byKind().isEmpty())
        .with("marks", model.familiarity() != null)
        .with("mark", outputs.get(last).getName())
        .with("markIndex", last)
        .withOptional(
            "sums",
            estimate.map(Estimate::sums).map(new SumsSentences(Sentences.PLAIN)::of).orElse(null))
        .withOptional(
            "verdict",
            estimate.filter(found -> !found.holds()).map(Estimate::sentence).orElse(null));
  }

  /** Returns the templates and values that do not depend on the outputs. */
  static Templates templates(ModelProvenance model, @Nullable Double threshold, OnnxInputs inputs) {
    Optional<Encoder> encoder = Encoder.inFrontOf(model.hyperparameters());
    Templates shared =
        TestedVersions.addTo(Templates.beside(OnnxReadme.class))
            .with("tokens", encoder.filter(used -> used.input() == Encoder.Input.TEXTS).isPresent())
            .withOptional("encoder", encoder.map(OnnxReadme::credit).orElse(null))
            .with("oldestRuntime", "1.16")
            .with("pip", "")
            .with("npm", "")
            .with("browserNote", "")
            .with("javaNote", "");
    return inputs.templates().over(shared).over(ModelReadme.templates(model, threshold));
  }

  private static Map<String, String> credit(Encoder encoder) {
    return Map.of("repository", encoder.files().get(0).repository(), "licence", encoder.licence());
  }

  private static Map<String, String> row(ValueInfoProto output) {
    TypeProto.Tensor tensor = output.getType().getTensorType();
    String type =
        TensorProto.DataType.forNumber(tensor.getElemType()).name().toLowerCase(Locale.ROOT);
    String shape =
        tensor.getShape().getDimList().stream()
            .skip(1)
            .map(length -> " x " + length.getDimValue())
            .collect(Collectors.joining("", tensor.getShape().getDim(0).getDimParam(), ""));
    return Map.of(
        "name", output.getName(), "type", TYPE_NAMES.getOrDefault(type, type), "shape", shape);
  }
}
