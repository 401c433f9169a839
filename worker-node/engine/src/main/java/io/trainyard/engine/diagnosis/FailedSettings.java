package io.trainyard.engine.diagnosis;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The settings with which the ancestors of a run have failed. No remedy leads back to them. */
public record FailedSettings(List<Failure> failures) {
  public static final FailedSettings NONE = new FailedSettings(List.of());

  /**
   * What went wrong in one ancestor, and what it was advised.
   *
   * @param settings with the last learning rate of the run
   * @param cause the code of its finding; a run that has diverged had too high a rate
   */
  public record Failure(Hyperparameters settings, String cause, Remedy remedy) {}

  /**
   * Returns the wanted rate, but at most a tenth of one that was too high. If that has been too
   * low, it returns the geometric mean of the two.
   */
  public double safeRate(double wanted, double tooHigh) {
    double high = rates(FindingCode.LEARNING_RATE_TOO_HIGH).reduce(tooHigh, Math::min);
    double low = rates(FindingCode.LEARNING_RATE_TOO_LOW).filter(it -> it < high).max().orElse(0);
    double tenth = BigDecimal.valueOf(high).movePointLeft(1).doubleValue();
    return tenth > low ? Math.min(wanted, tenth) : Thresholds.rounded(Math.sqrt(low * high));
  }

  /** A run may have other layers than its ancestors, so the default never counts as too high. */
  double usualRate(double byDefault, Hyperparameters own) {
    double safe = safeRate(byDefault, Hyperparameters.HIGHEST_LEARNING_RATE);
    return own.learningRate() <= byDefault ? Math.max(safe, own.learningRate()) : safe;
  }

  private DoubleStream rates(FindingCode cause) {
    return failures.stream()
        .filter(failure -> failure.cause().equals(cause.name()))
        .mapToDouble(failure -> failure.settings().learningRate());
  }

  /** A remedy that would repeat a failed run also gets that run's remedy, or else is dropped. */
  Finding avoidedIn(Finding finding, Hyperparameters own) {
    Map<String, Object> request = new HashMap<>(finding.remedy().request());
    if (!finding.remedy().withoutSteering().action().equals(Remedy.CLONE)) {
      return finding;
    }
    for (Failure failure : failures) {
      if (changed(own, request).equals(changed(failure.settings(), Map.of()))) {
        request.putAll(failure.remedy().request());
        Map<String, Object> both = changed(own, request);
        boolean tried =
            both.equals(changed(own, Map.of()))
                || failures.stream().anyMatch(it -> both.equals(changed(it.settings(), Map.of())));
        return finding.with(tried ? Remedy.none() : Remedy.cloneWith(request));
      }
    }
    return finding;
  }

  /** Leaves out the seed, and settings that are switched off, which a run may or may not list. */
  private static Map<String, Object> changed(Hyperparameters base, Map<String, Object> request) {
    Map<String, Object> all = new HashMap<>(LayerSettings.unmarked(base.additional()));
    all.put(HyperparameterCatalog.EPOCHS.key(), base.epochs());
    all.put(HyperparameterCatalog.BATCH_SIZE.key(), base.batchSize());
    all.put(HyperparameterCatalog.LEARNING_RATE.key(), base.learningRate());
    all.putAll(request);
    all.replaceAll((key, value) -> value instanceof Number number ? number.doubleValue() : value);
    all.values().removeAll(List.of(0.0, false));
    return all;
  }
}
