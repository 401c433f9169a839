package io.trainyard.engine.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.MirrorAveraging;
import io.trainyard.engine.dl4j.Dl4jConfiguration;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.targets.TemperatureScaling;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes the README in a model file, which explains how to use the model with plain DL4J. The text
 * for models without a preparation must not change, because the same training gives the same file.
 */
public final class ModelReadme {
  private ModelReadme() {}

  static String of(ModelProvenance model) {
    Templates shared = templates(model, null);
    return model.embedding().isPresent()
        ? shared.fill("head-only.md")
        : ModelKinds.export(model, model.preparation()).readme().over(shared).fill("README.md");
  }

  /**
   * Returns the templates and values that READMEs and example programs of all kinds of data share.
   */
  public static Templates templates(ModelProvenance model, @Nullable Double threshold) {
    NetworkLayout layout = model.layout();
    boolean graph = Dl4jConfiguration.isGraph(layout.description());
    Optional<MirrorAveraging> mirror = layout.mirrorAveraging(model.hyperparameters());
    boolean plain =
        model.networkCount() == 1
            && mirror.isEmpty()
            && model.temperature() == null
            && !model.hyperparameters().trees();
    return ModelKinds.labelExport(model, threshold)
        .templates()
        .over(Templates.beside(ModelReadme.class))
        .with("model", model.model())
        .with("dl4j", model.versions().dl4j())
        .with("inputSize", layout.itemShape().size())
        .with("order", reorderCode(layout))
        .with("plain", plain)
        .with("graph", graph)
        .with("output", graph ? "outputSingle" : "output")
        .with("restore", graph ? "restoreComputationGraph" : "restoreMultiLayerNetwork")
        .with(
            "method", !plain ? "respond.apply" : graph ? "network.outputSingle" : "network.output")
        .with("several", model.networkCount() > 1)
        .with("trees", model.hyperparameters().trees())
        .with("networks", model.networkCount())
        .with("minProbability", TemperatureScaling.MIN_PROBABILITY)
        .withOptional("mirror", mirror.map(ModelReadme::mirrorIndexCode).orElse(null))
        .withOptional("temperature", model.temperature());
  }

  /** Returns the README's last sections: the optional entries, and a caveat of the verdict. */
  public static String end(Set<String> entries, Optional<JsonNode> assessment) {
    return otherEntries(entries)
        + assessment
            .map(all -> all.at("/estimate/caveat").textValue())
            .flatMap(caveat -> Sentences.PLAIN.find("verdict.caveat." + caveat))
            .map("\n## The verdict in `assessment.json`\n%s\n"::formatted)
            .orElse("");
  }

  /** Returns the README's section about the optional entries of a model file; it may be empty. */
  private static String otherEntries(Set<String> entries) {
    boolean several = entries.contains(ModelFile.coefficients(1));
    boolean familiarity = entries.contains(ModelFile.FAMILIARITY);
    boolean assessment = entries.contains(ModelFile.ASSESSMENT);
    boolean trees = entries.stream().anyMatch(name -> name.startsWith("trees-"));
    boolean adapters = entries.contains(ModelFile.ADAPTERS);
    if (!adapters && !several && !trees && !familiarity && !assessment) {
      return "";
    }
    return Templates.beside(ModelReadme.class)
        .with("several", several)
        .with("trees", trees)
        .with("adapters", adapters)
        .with("familiarity", familiarity)
        .with("assessment", assessment)
        .fill("other-files.md");
  }

  /** Returns the Java code for the index that the input {@code i} has in the mirror image. */
  private static String mirrorIndexCode(MirrorAveraging mirror) {
    return "i + (%1$s - 1 - 2 * (i / %2$s %% %1$s)) * %2$s"
        .formatted(mirror.columns(), mirror.stride());
  }

  /** Returns the Java code that reshapes a flat item into the network's input. */
  private static String reorderCode(NetworkLayout layout) {
    ItemShape item = layout.itemShape();
    List<Integer> network = layout.networkShape();
    return switch (layout.architecture().inputFormat()) {
      case FLAT -> ".reshape(1, %d)".formatted(item.size());
      case CHANNELS_BY_STEPS -> ".reshape(1, %d, %d)".formatted(network.get(0), network.get(1));
      case TOKEN_MAP ->
          ".reshape(1, %d, %d, %d)".formatted(network.get(0), network.get(1), network.get(2));
      case CHANNELS_FIRST ->
          ".reshape(%d, %d, %d).permute(2, 0, 1).dup('c').reshape(1, %d, %d, %d)"
              .formatted(
                  network.get(1),
                  network.get(2),
                  network.get(0),
                  network.get(0),
                  network.get(1),
                  network.get(2));
      case ROWS_AS_STEPS ->
          ".reshape(%d, %d).permute(1, 0).dup('c').reshape(1, %d, %d)"
              .formatted(network.get(1), network.get(0), network.get(0), network.get(1));
    };
  }
}
