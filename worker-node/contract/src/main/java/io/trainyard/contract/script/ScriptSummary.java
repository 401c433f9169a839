package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How far a script has come.
 *
 * @param step the highest one
 * @param latest the last value of each metric, the losses first; in a list of runs, only the first
 *     few
 * @param loss the name of the metric that counts as the training loss
 * @param findings what keeps the network from learning, the cause first
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptSummary(
    long step, Map<String, Double> latest, @Nullable String loss, List<Finding> findings) {
  public static final ScriptSummary NONE = new ScriptSummary(0, Map.of(), null, List.of());

  public ScriptSummary {
    latest = Collections.unmodifiableMap(new LinkedHashMap<>(latest));
    findings = List.copyOf(findings);
  }

  /** The validation accuracy, or else a held-out loss, or else the training loss. */
  public @Nullable String scoreName() {
    String accuracy = LoggedNames.validationAccuracy(latest.keySet());
    return accuracy != null && Double.isFinite(latest.getOrDefault(accuracy, Double.NaN))
        ? accuracy
        : LoggedNames.heldOut(latest.keySet(), Set.of("loss")).orElse(loss);
  }

  /** What lists sort a script by: the last value of {@link #scoreName}; null without one. */
  public @Nullable Score score() {
    String name = scoreName();
    Double value = latest.get(name);
    if (name == null || value == null) {
      return null;
    }
    return name.equals(LoggedNames.validationAccuracy(List.of(name)))
        ? ScoreMetric.ACCURACY.of(value > 1 ? value / 100 : value)
        : ScoreMetric.LOSS.of(value);
  }
}
