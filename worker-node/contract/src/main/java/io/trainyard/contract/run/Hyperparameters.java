package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.layers.LayerSettings;
import java.util.HashMap;
import java.util.Map;

/**
 * The hyperparameters of a run. The constructor rejects values that are out of range and names the
 * field.
 *
 * @param epochs passes over the training split, 1 to 10,000
 * @param batchSize items per iteration, 1 to 65,536
 * @param learningRate learning rate of the optimizer, above 0 and at most 10
 * @param seed seed for the initial weights and the order of items; any number
 * @param additional the hyperparameters of {@link HyperparameterCatalog#additional} that differ
 *     from the model type's defaults, by key; in JSON, they are fields beside the others.
 */
public record Hyperparameters(
    int epochs,
    int batchSize,
    double learningRate,
    long seed,
    @JsonAnySetter @JsonAnyGetter Map<String, Object> additional) {
  public static final int MAX_EPOCHS = 10_000;
  public static final int LARGEST_BATCH = 65_536;

  public static final double HIGHEST_LEARNING_RATE = 10;

  /** Above this learning rate, training usually diverges; users are warned. */
  public static final double DIVERGING_LEARNING_RATE = 1;

  public Hyperparameters {
    epochs = HyperparameterCatalog.EPOCHS.fromJson(epochs).intValue();
    batchSize = HyperparameterCatalog.BATCH_SIZE.fromJson(batchSize).intValue();
    learningRate = HyperparameterCatalog.LEARNING_RATE.fromJson(learningRate);
    additional = HyperparameterValidation.validated(additional);
  }

  /** The other hyperparameters have the model type's defaults. */
  public static Hyperparameters of(int epochs, int batchSize, double learningRate, long seed) {
    return new Hyperparameters(epochs, batchSize, learningRate, seed, Map.of());
  }

  /** The value of a hyperparameter; the model type must have it. */
  public <T> T get(HyperparameterDefinition<T> hyperparameter, ModelType model) {
    return HyperparameterValidation.valueOf(this, hyperparameter)
        .or(() -> hyperparameter.defaultOf(model))
        .orElseThrow(
            () -> new IllegalArgumentException(model + " has no hyperparameter " + hyperparameter));
  }

  /** The additional hyperparameters that another model type has, too. */
  public Map<String, Object> additionalFor(ModelType model) {
    return HyperparameterValidation.applicable(additional, model);
  }

  /** Throws INVALID_HYPERPARAMETER for an unknown key, which a damaged file can contain. */
  public void requireKnown() {
    HyperparameterValidation.requireKnown(additional);
  }

  /** The default hyperparameters of a model type, from which those for a dataset start. */
  public static Hyperparameters defaultsOf(ModelType model) {
    return model.defaults;
  }

  /**
   * The default hyperparameters of a model type for a dataset. They fit the number and size of its
   * items. The master has better ones for some datasets: see {@link DatasetDefaultsView}.
   */
  public static Hyperparameters defaultsOf(ModelType model, DatasetView dataset) {
    if (model == ModelType.MLP && LabelType.of(dataset).kind().hasBoxes()) {
      return DetectionDefaults.of(dataset.trainingItems());
    }
    return switch (DatasetKind.named(dataset.kind())) {
      case TABLE -> DefaultsForDatasetSize.ofRows(model, dataset);
      case PICTURE -> DefaultsForDatasetSize.ofPictures(model, dataset);
      case SERIES -> RecordingDefaults.of(model, dataset);
      case SOUND -> HeadDefaults.ofSounds(dataset);
      case FORECAST ->
          model == ModelType.MLP
              ? TabularRecipe.defaultsForForecast(dataset)
              : DefaultsForDatasetSize.ofRows(model, dataset);
    };
  }

  /** The default hyperparameters of an MLP with this encoder, which they name. */
  public static Hyperparameters defaultsOf(Encoder encoder, DatasetView dataset) {
    Hyperparameters usual =
        switch (encoder.input()) {
          case PICTURES, TEXTS ->
              LabelType.of(dataset).kind().hasBoxes()
                  ? defaultsOf(ModelType.MLP, dataset)
                  : HeadDefaults.of(dataset);
          case SERIES, SOUNDS -> defaultsOf(ModelType.MLP, dataset);
        };
    return usual.with(HyperparameterCatalog.ENCODER, encoder.key());
  }

  /** Whether training usually diverges with a learning rate. Every program warns its user then. */
  public static boolean usuallyDiverges(double learningRate) {
    return learningRate > DIVERGING_LEARNING_RATE;
  }

  /** The number of folds, each of which has its own network; 1 for a run without folds. */
  public int folds() {
    return HyperparameterValidation.valueOf(this, HyperparameterCatalog.FOLDS)
        .orElse(1L)
        .intValue();
  }

  /** Returns whether decision trees are trained beside each network. */
  public boolean trees() {
    return HyperparameterValidation.valueOf(this, HyperparameterCatalog.TREES).orElse(false);
  }

  /** Returns whether adapters in the encoder are trained together with the network. */
  public boolean fineTunes() {
    return HyperparameterValidation.valueOf(this, HyperparameterCatalog.FINE_TUNE).orElse(false);
  }

  /** Returns a copy with another number of epochs. */
  public Hyperparameters withEpochs(int other) {
    return new Hyperparameters(other, batchSize, learningRate, seed, additional);
  }

  /** Returns a copy with another learning rate. */
  public Hyperparameters withLearningRate(double other) {
    return new Hyperparameters(epochs, batchSize, other, seed, additional);
  }

  /** Returns a copy with another value of an additional hyperparameter. */
  public <T> Hyperparameters with(HyperparameterDefinition<T> hyperparameter, T value) {
    Map<String, Object> all = LayerSettings.merged(additional, Map.of(hyperparameter.key(), value));
    return new Hyperparameters(epochs, batchSize, learningRate, seed, all);
  }

  /** Returns a copy that leaves an additional hyperparameter to the model type's default. */
  public Hyperparameters without(HyperparameterDefinition<?> hyperparameter) {
    Map<String, Object> others = new HashMap<>(additional);
    others.remove(hyperparameter.key());
    return new Hyperparameters(epochs, batchSize, learningRate, seed, others);
  }
}
