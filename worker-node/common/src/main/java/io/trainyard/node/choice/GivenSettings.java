package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.search.SearchRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hyperparameters that a user has given, which the choice has to respect.
 *
 * @param values by key; for one that a search varies, the text of its range
 * @param ofTrials whether they are for the trials of a search
 */
public record GivenSettings(Map<String, Object> values, boolean ofTrials) {
  static final GivenSettings NONE = new GivenSettings(Map.of(), false);

  public static GivenSettings of(TaskRequest request) {
    return new GivenSettings(valuesOf(request), false);
  }

  public static GivenSettings of(SearchRequest request) {
    return ofTrials(request.common(), request.space());
  }

  static GivenSettings ofTrials(TaskRequest common, Map<String, String> space) {
    Map<String, Object> all = valuesOf(common);
    // With folds, a search would try a fifth of the settings in the same time.
    all.putIfAbsent(HyperparameterCatalog.FOLDS.key(), 1);
    // Trees would be the same in each trial.
    all.putIfAbsent(HyperparameterCatalog.TREES.key(), false);
    space.forEach((name, range) ->
        HyperparameterCatalog.find(name).ifPresent(known -> all.put(known.key(), range)));
    return new GivenSettings(all, true);
  }

  /** Of the basic hyperparameters, only the epochs and the batch size change other defaults. */
  private static Map<String, Object> valuesOf(TaskRequest request) {
    Map<String, Object> all = new HashMap<>(request.additional());
    if (request.epochs() != null) {
      all.put(HyperparameterCatalog.EPOCHS.key(), request.epochs());
    }
    if (request.batchSize() != null) {
      all.put(HyperparameterCatalog.BATCH_SIZE.key(), request.batchSize());
    }
    return all;
  }

  GivenSettings with(Map<String, Object> more) {
    Map<String, Object> all = new HashMap<>(values);
    all.putAll(more);
    return new GivenSettings(all, ofTrials);
  }

  boolean has(HyperparameterDefinition<?> setting) {
    return values.containsKey(setting.key());
  }

  boolean hasTimeBudget() {
    return !TimeText.in(values).equals(TimeText.STANDARD);
  }

  String textOr(HyperparameterDefinition<?> setting, String usual) {
    return values.getOrDefault(setting.key(), usual).toString();
  }

  /** Returns the usual number also if a search varies the epochs, or if they are invalid. */
  int epochsOr(int usual) {
    return values.get(HyperparameterCatalog.EPOCHS.key()) instanceof Integer epochs && epochs > 0
        ? epochs
        : usual;
  }

  /** A run with patience is meant to stop early, before a falling rate would have become low. */
  boolean wantsConstantRate() {
    return textOr(HyperparameterCatalog.SCHEDULE, "").equals("constant")
        || (!has(HyperparameterCatalog.SCHEDULE)
            && !textOr(HyperparameterCatalog.PATIENCE, "0").equals("0"));
  }

  /** Returns the given encoder, or the first of those that a search tries. */
  Optional<Encoder> encoder() {
    return Stream.of(encoderText().split(","))
        .flatMap(key -> Encoder.find(key.strip()).stream())
        .findFirst();
  }

  Optional<Encoder> encoderInFront() {
    return encoder().filter(encoder -> !encoder.forecasts());
  }

  /** Like trees, a pretrained forecaster would give the same result in each trial. */
  boolean wantsNoForecaster() {
    return wantsNoEncoder() || ofTrials;
  }

  /** Returns whether the recipe for tables is given, or among those that a search tries. */
  boolean wantsTabularRecipe() {
    return String.valueOf(values.get(HyperparameterCatalog.RECIPE.key()))
        .contains(TabularRecipe.NAME);
  }

  boolean wantsNoEncoder() {
    return encoderText().equals(Encoder.NONE);
  }

  /** Returns whether it is given, or among the values that a search tries. */
  boolean wantsFineTuning() {
    return String.valueOf(values.get(HyperparameterCatalog.FINE_TUNE.key())).contains("true");
  }

  /** Returns the model type that the given layers need, or those that a search tries. */
  Optional<ModelType> modelOfLayers() {
    String options = String.valueOf(values.getOrDefault(LayerText.KEY, LayerText.AUTO));
    return Stream.of(options.split("/"))
        .flatMap(text -> LayerSettings.modelOf(text).stream())
        .findFirst();
  }

  boolean variesLayers() {
    return ofTrials && textOr(HyperparameterCatalog.LAYERS, "").contains("/");
  }

  boolean hasRecipe() {
    return values.containsKey(HyperparameterCatalog.RECIPE.key());
  }

  /** Returns the key of a setting that only a network from scratch can follow. */
  Optional<String> againstEncoder() {
    if (wantsNoEncoder()) {
      return Optional.of(HyperparameterCatalog.ENCODER.key());
    }
    return HyperparameterCatalog.additional().stream()
        .filter(known -> values.containsKey(known.key()) && needsPixels(known))
        .map(HyperparameterDefinition::key)
        .findFirst();
  }

  private boolean needsPixels(HyperparameterDefinition<?> known) {
    Optional<?> usual = known.defaultOf(ModelType.MLP);
    return usual.isEmpty()
        || (known.group() == HyperparameterDefinition.Group.AUGMENTATION
            && known != HyperparameterCatalog.MIRROR_AVERAGING
            && !usual.get().equals(values.get(known.key())));
  }

  private String encoderText() {
    return String.valueOf(values.get(HyperparameterCatalog.ENCODER.key()));
  }
}
