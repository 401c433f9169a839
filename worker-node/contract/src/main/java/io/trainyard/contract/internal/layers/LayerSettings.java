package io.trainyard.contract.internal.layers;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rule that a run's hidden layers come either from {@code layers}, or from {@code units} and
 * {@code filters}. The maps hold the values of hyperparameters by key.
 */
public final class LayerSettings {

  /**
   * The key that marks a run with {@code mirror} and {@code mirrorAveraging}. Runs of earlier
   * versions lack it, and their models must answer as before.
   */
  public static final String AVERAGED_ANSWERS = "averagedAnswers";

  private static final List<String> SIZES = List.of("units", "filters");

  private LayerSettings() {}

  public static boolean hasOwnLayers(Map<String, ?> values) {
    Object layers = values.get(LayerText.KEY);
    return layers != null && !layers.equals(LayerText.AUTO);
  }

  /** Returns whether the model type has this hyperparameter, and own layers do not replace it. */
  public static boolean applies(
      HyperparameterDefinition<?> setting, ModelType model, Hyperparameters values) {
    return setting.defaultOf(model).isPresent() && !isReplaced(setting, values.additional());
  }

  /** Returns whether own layers take the place of this hyperparameter, or leave it no effect. */
  public static boolean isReplaced(HyperparameterDefinition<?> setting, Map<String, ?> values) {
    if (!hasOwnLayers(values)) {
      return false;
    }
    return setting == HyperparameterCatalog.GRADIENT
        ? LayerText.parse(String.valueOf(values.get(LayerText.KEY))).stream()
            .anyMatch(LayerSettings::needsWholeBatch)
        : SIZES.contains(setting.key());
  }

  /** Of the layers on pictures, only those of {@code filters} let items skip the backward pass. */
  private static boolean needsWholeBatch(LayerSpec layer) {
    if (layer instanceof LayerSpec.Conv conv) {
      return !conv.equals(new LayerSpec.Conv(conv.filters(), 3, 1, 0));
    } else if (layer instanceof LayerSpec.Pool) {
      return !layer.equals(new LayerSpec.Pool(true, 2, 2));
    }
    return layer instanceof LayerSpec.BatchNorm
        || layer instanceof LayerSpec.Residual
        || layer instanceof LayerSpec.Whiten;
  }

  /** Returns whether the settings ask for mirror averaging, but lack {@link #AVERAGED_ANSWERS}. */
  public static boolean lacksAveragedAnswers(Map<String, ?> values) {
    return Boolean.TRUE.equals(values.get(HyperparameterCatalog.MIRROR.key()))
        && !Boolean.FALSE.equals(values.get(HyperparameterCatalog.MIRROR_AVERAGING.key()))
        && !values.containsKey(AVERAGED_ANSWERS);
  }

  /** Returns the values without {@link #AVERAGED_ANSWERS}, which is no setting of a user. */
  public static Map<String, Object> unmarked(Map<String, Object> values) {
    Map<String, Object> rest = new LinkedHashMap<>(values);
    rest.remove(AVERAGED_ANSWERS);
    return rest;
  }

  /** Throws INVALID_HYPERPARAMETER if a user has given both ways. */
  public static void requireOneWay(Map<String, ?> given) {
    for (String size : SIZES) {
      if (given.containsKey(size) && hasOwnLayers(given)) {
        throw TrainyardException.ofField(
            ErrorCode.INVALID_HYPERPARAMETER,
            LayerText.KEY,
            "Give either layers or " + size + ", because both describe the hidden layers.");
      }
    }
  }

  /** Returns the inherited values with the given ones. A given way replaces the inherited way. */
  public static Map<String, Object> merged(
      Map<String, Object> inherited, Map<String, Object> given) {
    Map<String, Object> all = new LinkedHashMap<>(inherited);
    boolean givesSizes = SIZES.stream().anyMatch(given::containsKey);
    if (givesSizes) {
      all.remove(LayerText.KEY);
    }
    if (hasOwnLayers(given) || (hasOwnLayers(all) && !given.containsKey(LayerText.KEY))) {
      SIZES.forEach(all::remove);
    }
    all.putAll(given);
    return all;
  }

  /** Returns the only model type that can have these layers; empty for dense layers and auto. */
  public static Optional<ModelType> modelOf(String layers) {
    String text = new HyperparameterType.Layers().fromText(layers).orElseThrow();
    return text.equals(LayerText.AUTO) ? Optional.empty() : modelOf(LayerText.parse(text));
  }

  private static Optional<ModelType> modelOf(List<LayerSpec> layers) {
    return layers.stream().flatMap(layer -> modelOf(layer).stream()).findFirst();
  }

  private static Optional<ModelType> modelOf(LayerSpec layer) {
    if (layer instanceof LayerSpec.Residual block) {
      return modelOf(block.layers());
    } else if (layer instanceof LayerSpec.Lstm) {
      return Optional.of(ModelType.LSTM);
    }
    boolean needsPicture =
        layer instanceof LayerSpec.Conv
            || layer instanceof LayerSpec.Pool
            || layer instanceof LayerSpec.Whiten;
    return needsPicture ? Optional.of(ModelType.CNN) : Optional.empty();
  }
}
