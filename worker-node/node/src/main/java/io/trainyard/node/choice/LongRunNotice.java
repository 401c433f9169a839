package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.QuickRun;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.TaskRequest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Fits the epochs of a long run to the free computers, says how much these shorten it, and offers a
 * quick run for pictures.
 */
record LongRunNotice(TrainingData data, TrainingTime time) {
  private static final int MIN_SECONDS = 90;
  private static final double QUICK_SHARE = 0.2;

  /**
   * @param chosen has the settings of the run, with which the workers must be able to train
   */
  Recommendation addTo(Recommendation chosen, GivenSettings given) {
    Recommendation fitted = new SharedEpochs(data, time).addTo(chosen, given);
    SharingGain.Times times =
        time.times(fitted.model(), fitted.hyperparameters())
            .against(time.alone().seconds(chosen.model(), chosen.hyperparameters()));
    return withQuickRun(times.comparison().map(fitted::because).orElse(fitted), chosen, given);
  }

  /** The quick run is a part of the {@code usual} one, whatever the free computers have added. */
  private Recommendation withQuickRun(
      Recommendation chosen, Recommendation usual, GivenSettings given) {
    Hyperparameters settings = chosen.hyperparameters();
    // The choice of an encoder already says how long encoding takes.
    if (given.has(HyperparameterCatalog.EPOCHS) || !learnsFromPixels(data, settings)) {
      return chosen;
    }
    long seconds = time.seconds(chosen.model(), settings);
    if (seconds < MIN_SECONDS) {
      return chosen;
    }
    Map<String, Object> changes = quickChanges(usual, given);
    QuickRun quick = quickRun(chosen, given, changes);
    return new Recommendation(chosen.model(), settings, chosen.choice(), quick)
        .because(
            CodedReason.of(
                ReasonCode.TRAINING_MINUTES,
                minutes(seconds),
                minutes(quick.seconds()),
                options(changes)));
  }

  /**
   * Returns whether a run is like one that is offered as quick. It assumes one thread, so that the
   * answer is the same on every computer, and allows for rounded epochs and a smaller network.
   */
  static boolean isQuick(TrainingData data, RunSpec run) {
    Hyperparameters own = run.hyperparameters();
    Hyperparameters usual = data.usualFor(run);
    TrainingTime time = new TrainingTime(data, 1, FreeComputers.NONE, List.of());
    return learnsFromPixels(data, own)
        && own.epochs() < usual.epochs()
        && own.epochs() >= QUICK_SHARE / 2 * usual.epochs()
        && time.seconds(run.model(), own.withEpochs(usual.epochs())) >= MIN_SECONDS / 2;
  }

  private static boolean learnsFromPixels(TrainingData data, Hyperparameters settings) {
    return data.kind().canAugment(data.shape()) && Encoder.of(settings).isEmpty();
  }

  /** Returns the values that a user gives for a quick run: fewer epochs of a smaller network. */
  private Map<String, Object> quickChanges(Recommendation chosen, GivenSettings given) {
    Map<String, Object> changes = new LinkedHashMap<>();
    Hyperparameters lighter = chosen.hyperparameters();
    if (!given.has(HyperparameterCatalog.LAYERS)
        && LayerPreset.CONVNET_LARGE.key().equals(lighter.additional().get(LayerText.KEY))) {
      changes.put(LayerText.KEY, LayerPreset.CONVNET_SMALL.key());
      lighter = lighter.with(HyperparameterCatalog.LAYERS, LayerPreset.CONVNET_SMALL.key());
    }
    long full = time.alone().seconds(chosen.model(), chosen.hyperparameters());
    double epochs =
        lighter.epochs() * QUICK_SHARE * full / time.alone().seconds(chosen.model(), lighter);
    changes.put(HyperparameterCatalog.EPOCHS.key(), (int) Math.max(1, Math.round(epochs)));
    return changes;
  }

  /** The warm-up follows the epochs, so the defaults are found again. */
  private QuickRun quickRun(
      Recommendation chosen, GivenSettings given, Map<String, Object> changes) {
    GivenSettings all = given.with(changes);
    Map<String, Object> additional = new HashMap<>(all.values());
    additional.remove(HyperparameterCatalog.EPOCHS.key());
    Hyperparameters settings =
        TaskRequest.DEFAULTS
            .withEpochs(all.epochsOr(1))
            .withAdditional(additional)
            .toSpec(chosen.model(), data.defaults(chosen.model(), all))
            .hyperparameters();
    return new QuickRun(settings, time.seconds(chosen.model(), settings));
  }

  private static String options(Map<String, Object> changes) {
    return changes.entrySet().stream()
        .map(change -> "--" + change.getKey() + " " + change.getValue())
        .collect(Collectors.joining(" "));
  }

  static int minutes(long seconds) {
    return (int) Math.max(1, Math.round(seconds / 60.0));
  }
}
