package io.trainyard.desktop.page.compare;

import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.Steering;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Words the changes of runs during their training in the language of the window. A comparison has
 * them only in English, for the command line.
 */
record SteeringTexts(Translations texts) {

  /** Replaces the English texts. It loads runs with {@code find} only if their changes differ. */
  Comparison translated(Comparison comparison, Function<String, RunView> find) {
    List<Setting> settings =
        comparison.differing().stream()
            .map(setting ->
                setting.key() == Setting.Key.STEERED
                    ? new Setting(setting.key(), null, changes(comparison.outcomes(), find))
                    : setting)
            .toList();
    return new Comparison(
        comparison.outcomes(), settings, comparison.rankings(), comparison.latest());
  }

  private List<String> changes(List<Outcome> outcomes, Function<String, RunView> find) {
    return outcomes.stream().map(outcome -> changes(find.apply(outcome.runId()))).toList();
  }

  private String changes(RunView run) {
    String all =
        run.steering().stream()
            .filter(Steering::applied)
            .map(this::change)
            .collect(Collectors.joining("\n"));
    return all.isEmpty() ? LocalFormats.NONE : all;
  }

  private String change(Steering steering) {
    Long after = steering.iteration();
    return texts.get(
        "compare.steered." + steering.key().name().toLowerCase(Locale.ROOT),
        texts.formats().shortest(steering.value()),
        texts.formats().integer(after == null ? 0 : after),
        steering.value());
  }
}
