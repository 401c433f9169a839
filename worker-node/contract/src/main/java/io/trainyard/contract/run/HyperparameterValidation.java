package io.trainyard.contract.run;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.layers.LayerText;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks and combines the values of {@link HyperparameterCatalog#additional}, a map by key. */
final class HyperparameterValidation {
  private HyperparameterValidation() {}

  /** Checks the values of known hyperparameters and keeps unknown ones. */
  static Map<String, Object> validated(@Nullable Map<String, Object> values) {
    if (values == null || values.isEmpty()) {
      return Map.of();
    }
    Map<String, Object> valid = new TreeMap<>();
    values.forEach((key, value) -> {
      if (value != null) {
        valid.put(key, find(key).<Object>map(known -> known.fromJson(value)).orElse(value));
      }
    });
    return Collections.unmodifiableMap(valid);
  }

  /**
   * Like {@link #validated}, but an unknown key is an error that lists the fields of the request.
   */
  static Map<String, Object> requested(
      @Nullable Map<String, Object> values, Class<? extends Record> request) {
    // A request may repeat the hyperparameters of a run.
    Map<String, Object> given = values == null ? Map.of() : LayerSettings.unmarked(values);
    for (String field : given.keySet()) {
      if (find(field).isEmpty()) {
        throw unknownField(field, request);
      }
    }
    return validated(given);
  }

  static void requireKnown(Map<String, Object> values) {
    for (String key : LayerSettings.unmarked(values).keySet()) {
      if (find(key).isEmpty()) {
        throw new TrainyardException(
            ErrorCode.INVALID_HYPERPARAMETER,
            "There is no hyperparameter " + Words.printable(key) + ".");
      }
    }
  }

  private static TrainyardException unknownField(String key, Class<? extends Record> request) {
    String name = Words.printable(key);
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST,
        name,
        "There is no field \""
            + name
            + "\"; the fields are "
            + AllowedRequestFields.of(request)
            + ".");
  }

  /**
   * Leaves out the hyperparameters that the model type does not have, and layers of another one.
   */
  static Map<String, Object> applicable(Map<String, Object> values, ModelType model) {
    Map<String, Object> kept = new LinkedHashMap<>(values);
    kept.keySet()
        .removeIf(key -> find(key).filter(known -> known.defaultOf(model).isEmpty()).isPresent());
    String layers = values.getOrDefault(LayerText.KEY, LayerText.AUTO).toString();
    if (LayerSettings.hasOwnLayers(values)
        && LayerSettings.modelOf(layers).orElse(model) != model) {
      kept.remove(LayerText.KEY);
    }
    return kept;
  }

  /**
   * The values for a new run: the given ones, and the dataset's defaults for the rest. Leaves out
   * the model type's defaults, so that equal settings are stored in one way.
   */
  static Map<String, Object> chosen(
      Map<String, Object> given, Map<String, Object> defaults, ModelType model) {
    LayerSettings.requireOneWay(given);
    Map<String, Object> chosen = LayerSettings.merged(LayerSettings.unmarked(defaults), given);
    for (HyperparameterDefinition<?> known : HyperparameterCatalog.additional()) {
      Object value = chosen.get(known.key());
      Optional<?> usual = known.defaultOf(model);
      if (value != null && usual.isEmpty()) {
        throw TrainyardException.ofField(
            ErrorCode.INVALID_HYPERPARAMETER,
            known.key(),
            known.key() + " does not apply to " + model + " models.");
      }
      if (value != null && value.equals(usual.get())) {
        chosen.remove(known.key());
      }
    }

    if (LayerSettings.lacksAveragedAnswers(chosen)) {
      chosen.put(LayerSettings.AVERAGED_ANSWERS, true);
    }

    return chosen;
  }

  /** The value that the hyperparameters state; empty if they leave it to the model's default. */
  static <T> Optional<T> valueOf(Hyperparameters values, HyperparameterDefinition<T> wanted) {
    Object value =
        switch (wanted.key()) {
          case "epochs" -> (long) values.epochs();
          case "batchSize" -> (long) values.batchSize();
          case "learningRate" -> values.learningRate();
          case "seed" -> values.seed();
          default -> values.additional().get(wanted.key());
        };
    return Optional.ofNullable(value).map(wanted::fromJson);
  }

  private static Optional<HyperparameterDefinition<?>> find(String key) {
    return HyperparameterCatalog.additional().stream()
        .filter(known -> known.key().equals(key))
        .findFirst();
  }
}
