package io.trainyard.desktop.text;

import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.script.ScriptView;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Texts about the runs of users' scripts. Immutable. */
public record ScriptTexts(Translations texts) {
  private static final int MAX_NAME_LENGTH = 30;

  public String value(double value) {
    return ScriptFacts.value(value, texts.sentences());
  }

  public String step(ScriptView script) {
    return script.summary().latest().isEmpty()
        ? LocalFormats.NONE
        : texts.get("script.step", script.summary().step());
  }

  /** The latest validation accuracy, or else the loss, or else the first metric, with its name. */
  public Optional<String> figure(RunView run) {
    ScriptSummary summary = run.script() == null ? ScriptSummary.NONE : run.script().summary();
    return summary.latest().entrySet().stream()
        .filter(metric -> metric.getKey().equals(leading(summary)))
        .findFirst()
        .map(metric -> value(metric.getValue()) + " " + shortened(metric.getKey()));
  }

  private static String shortened(String name) {
    return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "…";
  }

  /** A summary has the loss first. */
  private static @Nullable String leading(ScriptSummary summary) {
    Set<String> names = summary.latest().keySet();
    String accuracy = LoggedNames.validationAccuracy(names);
    return accuracy != null ? accuracy : names.stream().findFirst().orElse(null);
  }
}
