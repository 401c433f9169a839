package io.trainyard.contract.run;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The network architectures that can be trained, with their default hyperparameters. Their texts
 * are in {@code hyperparameters.properties}; docs/contribute/extending.md explains how to add one.
 */
@SuppressWarnings("ImmutableEnumChecker") // Nothing changes the lists.
public enum ModelType {
  MLP(0.982, 535_818, Hyperparameters.of(3, 128, 0.001, 42), Map.of("units", List.of(512, 256))),
  CNN(
      0.991,
      225_034,
      Hyperparameters.of(2, 128, 0.001, 42),
      Map.of("filters", List.of(32, 64), "units", List.of(128))),
  LSTM(0.987, 81_674, Hyperparameters.of(3, 128, 0.002, 42), Map.of("units", List.of(128)));

  /** In a request, this word in place of a model type lets the master choose one. */
  public static final String AUTO = "auto";

  private final double mnistAccuracy;
  private final int mnistParameters;
  final Hyperparameters defaults;
  final Map<String, List<Integer>> layers;

  /**
   * @param mnistAccuracy test accuracy on MNIST with the master's defaults for it
   * @param mnistParameters trainable parameters of that network
   * @param layers the hyperparameters that give the sizes of its layers, with their defaults
   */
  ModelType(
      double mnistAccuracy,
      int mnistParameters,
      Hyperparameters defaults,
      Map<String, List<Integer>> layers) {
    this.mnistAccuracy = mnistAccuracy;
    this.mnistParameters = mnistParameters;
    this.defaults = defaults;
    this.layers = layers;
  }

  /** Parses a name in upper or lower case, or throws UNKNOWN_MODEL_TYPE. */
  public static ModelType parse(String name) {
    for (ModelType type : values()) {
      if (type.name().equals(name.toUpperCase(Locale.ROOT))) {
        return type;
      }
    }
    List<String> all = Stream.of(values()).map(Enum::name).toList();
    throw TrainyardException.ofField(
        ErrorCode.UNKNOWN_MODEL_TYPE,
        "task_type",
        "\""
            + Words.printable(name)
            + "\" is no model type; there are "
            + Words.all(all, "and")
            + ".");
  }

  /** Like {@link #parse}, but empty for {@value #AUTO}. */
  public static Optional<ModelType> parseUnlessAuto(String name) {
    return name.equalsIgnoreCase(AUTO) ? Optional.empty() : Optional.of(parse(name));
  }

  /**
   * All model types, beginning with the most accurate one for pictures. The others keep their
   * order, because a lead on MNIST says nothing about other data.
   */
  public static List<ModelType> mostAccurateFirst() {
    return Stream.of(values()).sorted(Comparator.comparing(type -> type != CNN)).toList();
  }

  public double mnistAccuracy() {
    return mnistAccuracy;
  }

  public int mnistParameters() {
    return mnistParameters;
  }

  /** What kind of network it is, for users. */
  public String label(Locale language) {
    return HyperparameterDefinition.texts(language).getString("model." + name());
  }

  /** A sentence that tells users when to choose it. */
  public String help(Locale language) {
    return HyperparameterDefinition.texts(language).getString("model." + name() + ".help");
  }

  /** Tells users when to choose which type, with a line for each. */
  public static String overview(Locale language) {
    return Stream.of(values())
        .map(type -> type.name().toLowerCase(Locale.ROOT) + ": " + type.help(language))
        .collect(Collectors.joining("\n"));
  }
}
