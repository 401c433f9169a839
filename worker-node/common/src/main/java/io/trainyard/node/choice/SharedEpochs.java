package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.PATIENCE;
import static io.trainyard.contract.run.HyperparameterCatalog.WARMUP_EPOCHS;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import java.util.Map;

/**
 * Raises the default epochs of a run that many free computers will share, because stale results and
 * large steps cost accuracy. docs/reference/performance.md has the measurements.
 */
record SharedEpochs(TrainingData data, TrainingTime time) {
  private static final int MIN_COMPUTERS = 4;

  /** Each helper adds this fraction of the usual epochs. */
  private static final double FRACTION_PER_HELPER = 0.06;

  /** The size of a large step does not depend on how many computers share it. */
  private static final double FACTOR_OF_LARGE_STEPS = 1.3;

  /**
   * With local steps, the run keeps its epochs unless it still ends sooner than on one computer.
   */
  Recommendation addTo(Recommendation chosen, GivenSettings given) {
    ModelType model = chosen.model();
    Hyperparameters usual = chosen.hyperparameters();
    if (given.has(EPOCHS) || TimeText.secondsOf(usual) > 0) {
      return chosen;
    }
    int epochs = (int) Math.round(usual.epochs() * factor(model, usual));
    if (epochs == usual.epochs()) {
      return chosen;
    }
    SharingGain.Times times = time.times(model, usual);
    Hyperparameters longer = withEpochs(model, usual, epochs, given);
    // Helpers would also share the usual epochs, and large steps would then cost a point.
    boolean needed =
        time.takesLargeSteps(model, usual, times.used()) && times.seconds() < times.aloneSeconds();
    return needed || time.seconds(model, longer) < times.aloneSeconds()
        ? new Recommendation(model, longer, chosen.choice(), null)
            .because(CodedReason.of(ReasonCode.SHARED_EPOCHS, times.used(), epochs, usual.epochs()))
        : chosen;
  }

  /** Returns how many epochs on the free computers are worth one epoch on a single computer. */
  double factor(ModelType model, Hyperparameters settings) {
    if (!isOneNetworkFromScratch(model, settings)) {
      return 1;
    }
    int computers = time.times(model, settings).used();
    if (time.takesLargeSteps(model, settings, computers)) {
      return FACTOR_OF_LARGE_STEPS;
    }
    return computers < MIN_COMPUTERS ? 1 : 1 + FRACTION_PER_HELPER * (computers - 1);
  }

  /** Folds lose nothing when they are shared, and patience finds the epochs by itself. */
  private static boolean isOneNetworkFromScratch(ModelType model, Hyperparameters settings) {
    return settings.folds() == 1
        && Encoder.of(settings).isEmpty()
        && settings.get(PATIENCE, model) == 0;
  }

  /** The default warm-up follows the epochs. */
  private Hyperparameters withEpochs(
      ModelType model, Hyperparameters usual, int epochs, GivenSettings given) {
    Hyperparameters longer = usual.withEpochs(epochs);
    if (given.has(WARMUP_EPOCHS) || !usual.additional().containsKey(WARMUP_EPOCHS.key())) {
      return longer;
    }
    Hyperparameters defaults = data.defaults(model, given.with(Map.of(EPOCHS.key(), epochs)));
    return longer.with(WARMUP_EPOCHS, defaults.get(WARMUP_EPOCHS, model));
  }
}
