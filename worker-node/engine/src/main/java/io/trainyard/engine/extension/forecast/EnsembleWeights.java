package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.encoder.Encoder;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Weights the members of a forecast by their inverse errors (after Bates and Granger, 1969). The
 * more errors are known, the further the weights move from their priors.
 */
final class EnsembleWeights {
  /** With this many errors, the exponent is half its maximum. */
  private static final double PRIOR_ERROR_COUNT = 50;

  /** With very many errors, twice the error gives a sixteenth of the weight. */
  private static final double MAX_EXPONENT = 4;

  private EnsembleWeights() {}

  /** Computes the weights from the errors at times before {@code until}. */
  static Map<String, Double> of(ForecastEnsemble ensemble, List<Backtest> backtests, long until) {
    Map<String, DoubleSummaryStatistics> errors = new LinkedHashMap<>();
    ensemble.byName().keySet().forEach(name -> errors.put(name, errors(name, backtests, until)));
    double best =
        errors.values().stream()
            .mapToDouble(statistics -> statistics.getAverage())
            .min()
            .orElseThrow();
    Map<String, Double> weights = new LinkedHashMap<>();
    errors.forEach((name, memberErrors) -> {
      double exponent =
          MAX_EXPONENT * memberErrors.getCount() / (memberErrors.getCount() + PRIOR_ERROR_COUNT);
      double ratio = memberErrors.getAverage() > 0 ? best / memberErrors.getAverage() : 1;
      weights.put(name, priorWeight(name) * StrictMath.pow(ratio, exponent));
    });
    double total = weights.values().stream().mapToDouble(Double::doubleValue).sum();
    weights.replaceAll((name, weight) -> weight / total);
    return weights;
  }

  /** A pretrained model starts with as much weight as the three other members together. */
  private static double priorWeight(String member) {
    return Encoder.find(member).isPresent() ? 3 : 1;
  }

  private static DoubleSummaryStatistics errors(String name, List<Backtest> all, long until) {
    return all.stream()
        .flatMapToDouble(backtest -> {
          double[] forecast = Objects.requireNonNull(backtest.members().get(name));
          return backtest
              .observedSteps()
              .filter(ahead -> backtest.origin() + ahead < until)
              .mapToDouble(ahead -> Math.abs(forecast[ahead] - backtest.actual()[ahead]));
        })
        .summaryStatistics();
  }
}
