package io.trainyard.node.choice;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.data.item.ItemShape;
import java.util.stream.Stream;

/**
 * The default hyperparameters of a CNN for small colour pictures, after Page (2019) and Jordan
 * (2024): whitening, batch norm and Muon learn them in few epochs.
 */
record ConvnetDefaults(TrainingData data, GivenSettings given) {
  private static final int MIN_SIDE = 24;
  private static final int MAX_SIDE = 160;
  private static final int MIN_ITEMS = 500;

  private static final int BATCH = 128;
  private static final int ITEMS_FOR_WHOLE_BATCH = 2_000;

  /** With 45,000 items there are 7 epochs, and the power gives 30 for 2,700 items. */
  private static final double EPOCHS = 7;

  private static final double ITEMS_FOR_EPOCHS = 45_000;
  private static final double EPOCHS_POWER = 0.52;
  private static final int MIN_EPOCHS = 4;
  private static final int MAX_EPOCHS = 30;
  static final int MAX_WARMUP_EPOCHS = 10;

  private static final double RATE = 0.007;

  /** At the rate that suits the filters, batch norm and the output layer would hardly move. */
  private static final double ADAMW_FACTOR = 3;

  private static final double RATE_WITHOUT_BATCH_NORM = 0.002;
  private static final double SGD_RATE = 0.04;
  private static final double SGD_RATE_WITHOUT_BATCH_NORM = 0.01;
  private static final double DECOUPLED_DECAY = 0.05;

  /** Adam and SGD add the decay to the gradient, where it has far more effect. */
  private static final double COUPLED_DECAY = 0.0005;

  private static final double LABEL_SMOOTHING = 0.1;
  private static final double SHIFT = 0.0625;
  private static final int LONG_RUN_FACTOR = 2;

  /**
   * Units, filters and the layers {@code auto} ask for the classic CNN with its own defaults. Grey
   * pictures get that, too, unless the run has a time budget.
   */
  boolean applyTo(ModelType model) {
    ItemShape shape = data.shape();
    return model == ModelType.CNN
        && data.kind().canAugment(shape)
        && data.manifest().numberFormat() == NumberFormat.BYTE
        && (shape.pictureChannels() == 3 || given.hasTimeBudget())
        && Math.min(shape.length(0), shape.length(1)) >= MIN_SIDE
        && Math.max(shape.length(0), shape.length(1)) <= MAX_SIDE
        && items() >= MIN_ITEMS
        && !given.has(HyperparameterCatalog.UNITS)
        && !given.has(HyperparameterCatalog.FILTERS)
        && !given.textOr(HyperparameterCatalog.LAYERS, "").equals(LayerText.AUTO);
  }

  Hyperparameters hyperparameters() {
    String optimizer = given.textOr(HyperparameterCatalog.OPTIMIZER, "muon");
    boolean decoupled = optimizer.equals("muon") || optimizer.equals("adamw");
    Hyperparameters usual = Hyperparameters.defaultsOf(ModelType.CNN, data.view());
    Hyperparameters recipe =
        Hyperparameters.of(epochs(), batchSize(usual), rate(optimizer), usual.seed())
            .with(HyperparameterCatalog.LAYERS, layers())
            .with(HyperparameterCatalog.OPTIMIZER, "muon")
            .with(
                HyperparameterCatalog.ADAMW_FACTOR,
                optimizer.equals("muon") && isNormalised() ? ADAMW_FACTOR : 1.0)
            .with(HyperparameterCatalog.WEIGHT_DECAY, decoupled ? DECOUPLED_DECAY : COUPLED_DECAY)
            .with(HyperparameterCatalog.SCHEDULE, "linear")
            .with(HyperparameterCatalog.WARMUP_EPOCHS, warmupEpochs())
            .with(HyperparameterCatalog.SHIFT, shift());
    if (HyperparameterCatalog.LABEL_SMOOTHING
        .obstacleWith(LabelType.of(data.view()).kind())
        .isPresent()) {
      // Without classes, nothing shows whether a mirror image has the same label.
      return recipe;
    }
    Hyperparameters smoothed = recipe.with(HyperparameterCatalog.LABEL_SMOOTHING, LABEL_SMOOTHING);
    return !given.has(HyperparameterCatalog.MIRROR) && data.mirrorSymmetric().getAsBoolean()
        ? smoothed.with(HyperparameterCatalog.MIRROR, true)
        : smoothed;
  }

  /** Adds the sentence about mirroring, if these defaults have decided it. */
  Recommendation explain(Recommendation chosen) {
    if (!applyTo(chosen.model()) || given.has(HyperparameterCatalog.MIRROR)) {
      return chosen;
    }
    boolean mirrors = chosen.hyperparameters().get(HyperparameterCatalog.MIRROR, chosen.model());
    return chosen.because(
        CodedReason.of(mirrors ? ReasonCode.MIRRORS : ReasonCode.DOES_NOT_MIRROR));
  }

  private String layers() {
    return ConvnetSize.usualFor(items()).layers(data.shape());
  }

  int epochs() {
    long epochs = Math.round(EPOCHS * Math.pow(ITEMS_FOR_EPOCHS / items(), EPOCHS_POWER));
    return (int) Math.max(MIN_EPOCHS, Math.min(MAX_EPOCHS, epochs));
  }

  /** A long run would overfit with the small shift, which suits a short one better. */
  private double shift() {
    return given.epochsOr(0) >= LONG_RUN_FACTOR * epochs() ? 2 * SHIFT : SHIFT;
  }

  private double warmupEpochs() {
    return Math.min(MAX_WARMUP_EPOCHS, given.epochsOr(epochs()) / 10.0);
  }

  /** For large pictures, the usual batch size respects the memory of a worker. */
  private int batchSize(Hyperparameters usual) {
    int size = items() >= ITEMS_FOR_WHOLE_BATCH ? BATCH : BATCH / 2;
    boolean large =
        data.shape().length(0) * data.shape().length(1)
            > 4 * ConvnetSize.MAX_SIDE * ConvnetSize.MAX_SIDE;
    return large ? Math.min(size, usual.batchSize()) : size;
  }

  private double rate(String optimizer) {
    if (optimizer.equals("sgd")) {
      return isNormalised() ? SGD_RATE : SGD_RATE_WITHOUT_BATCH_NORM;
    }
    return isNormalised() ? RATE : RATE_WITHOUT_BATCH_NORM;
  }

  private boolean isNormalised() {
    return Stream.of(given.textOr(HyperparameterCatalog.LAYERS, layers()).split("/"))
        .map(text -> LayerPreset.named(text).map(LayerPreset::text).orElse(text))
        .allMatch(text -> text.contains(new LayerSpec.BatchNorm().keyword()));
  }

  private long items() {
    return data.view().trainingItems();
  }
}
