package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.QuickRun;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.List;
import java.util.Map;

/**
 * Fits the epochs of a long run to the free computers, says how much these shorten it, and offers a
 * quicker and a better run for pictures.
 */
record LongRunNotice(TrainingData data, TrainingTime time) {
  private static final int MIN_SECONDS = 90;

  /** A run with less than this fraction of the usual epochs is too short even for a quick one. */
  private static final double MIN_QUICK_FRACTION = 0.1;

  /**
   * @param chosen has the settings of the run, with which the workers must be able to train
   */
  Recommendation addTo(Recommendation chosen, GivenSettings given) {
    if (TimeText.secondsOf(chosen.hyperparameters()) > 0) {
      return chosen;
    }
    Recommendation fitted = new SharedEpochs(data, time).addTo(chosen, given);
    SharingGain.Times times =
        time.times(fitted.model(), fitted.hyperparameters())
            .against(time.alone().seconds(chosen.model(), chosen.hyperparameters()));
    Recommendation shared = times.comparison().map(fitted::because).orElse(fitted);
    TrainingSpec standard = TaskRequest.DEFAULTS.toSpec(chosen.model(), chosen.hyperparameters());
    return given.has(HyperparameterCatalog.EPOCHS) || !TimeBudget.appliesTo(standard, data)
        ? shared
        : withMoreTime(withQuickRun(shared, standard, given), standard, given);
  }

  /** The standard run lacks the epochs that the free computers have added. */
  private Recommendation withQuickRun(
      Recommendation chosen, TrainingSpec standard, GivenSettings given) {
    Hyperparameters settings = chosen.hyperparameters();
    long seconds = time.seconds(chosen.model(), settings);
    // The choice of an encoder already says how long encoding takes.
    if (seconds < MIN_SECONDS || !learnsFromPixels(data, settings)) {
      return chosen;
    }

    Hyperparameters timed =
        new TimeBudget(data, time)
            .fit(standard, request(given, TimeText.QUICK))
            .map(TrainingSpec::hyperparameters)
            .orElse(null);
    if (timed == null) {
      return chosen;
    }
    // A client submits its epochs and layers.
    QuickRun quick =
        new QuickRun(timed.without(HyperparameterCatalog.TIME), TimeText.secondsOf(timed));
    return new Recommendation(chosen.model(), settings, chosen.choice(), quick)
        .because(
            CodedReason.of(
                ReasonCode.TRAINING_MINUTES,
                minutes(seconds),
                minutes(quick.seconds()),
                "--time quick"));
  }

  /** Only these networks are known to gain from more time. */
  private Recommendation withMoreTime(
      Recommendation chosen, TrainingSpec standard, GivenSettings given) {
    if (!new ConvnetDefaults(data, given).applyTo(chosen.model())
        && data.kind().requiredEncoder().isEmpty()) {
      return chosen;
    }
    long best = new TimeBudget(data, time).seconds(standard, request(given, TimeText.BEST));
    return chosen.because(CodedReason.of(ReasonCode.MORE_TIME, minutes(best)));
  }

  /**
   * Returns whether a run is like one that is offered as quick. It assumes one thread, so that the
   * answer is the same on every computer, and allows for rounded epochs and a smaller network.
   */
  static boolean isQuick(TrainingData data, TrainingSpec run) {
    Hyperparameters own = run.hyperparameters();
    Hyperparameters usual = data.usualFor(run);
    TrainingTime time = new TrainingTime(data, 1, FreeComputers.NONE, List.of(), () -> 1);
    return learnsFromPixels(data, own)
        && own.epochs() < usual.epochs()
        && own.epochs() >= MIN_QUICK_FRACTION * usual.epochs()
        && time.seconds(run.model(), own.withEpochs(usual.epochs())) >= MIN_SECONDS / 2;
  }

  private static boolean learnsFromPixels(TrainingData data, Hyperparameters settings) {
    return data.kind().canAugment(data.shape()) && Encoder.of(settings).isEmpty();
  }

  private static TaskRequest request(GivenSettings given, String time) {
    return TaskRequest.DEFAULTS.withAdditional(
        given.with(Map.of(HyperparameterCatalog.TIME.key(), time)).values());
  }

  static int minutes(long seconds) {
    return (int) Math.max(1, Math.round(seconds / 60.0));
  }
}
