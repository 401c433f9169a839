package io.trainyard.desktop.text;

import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.SettingChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words changed settings in one line, such as "Learning rate: 0.00002 → 0.001". */
public record SettingChangeTexts(Translations texts) {
  private static final String ARROW = " → ";

  /** What a remedy would change in a run; empty if it changes no setting. */
  public String of(Remedy remedy, RunView run) {
    return of(SettingChange.of(remedy, run));
  }

  public String of(List<SettingChange> changes) {
    return changes.stream().map(this::of).collect(Collectors.joining(" · "));
  }

  private String of(SettingChange change) {
    String name =
        HyperparameterCatalog.find(change.key())
            .map(new HyperparameterTexts(texts)::label)
            .or(() -> texts.sentences().find("fact." + change.key()))
            .orElse(change.key());
    return name
        + ": "
        + layers(change).orElseGet(() -> value(change.before()) + ARROW + value(change.after()));
  }

  private String value(String typed) {
    return typed.equals("true") || typed.equals("false")
        ? new HyperparameterTexts(texts).value(Boolean.valueOf(typed))
        : typed.matches("\\d+\\.\\d+")
            ? texts.formats().withDecimalSign(typed)
            : HyperparameterTexts.brief(typed);
  }

  /** Whole networks are too long to compare by eye, so it names only the layers that differ. */
  private static Optional<String> layers(SettingChange change) {
    if (!change.key().equals(LayerText.KEY)
        || List.of(change.before(), change.after()).contains(LayerText.AUTO)) {
      return Optional.empty();
    }
    String removed = surplus(change.before(), change.after());
    String added = surplus(change.after(), change.before());
    if (removed.isEmpty()) {
      return added.isEmpty() ? Optional.empty() : Optional.of("+ " + added);
    }
    return Optional.of(added.isEmpty() ? "− " + removed : removed + ARROW + added);
  }

  /** The layers that a network has more often than another, such as "8 × sigmoid". */
  private static String surplus(String network, String other) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    parts(network).forEach(layer -> counts.merge(layer, 1, Integer::sum));
    parts(other).forEach(layer -> counts.merge(layer, -1, Integer::sum));
    return HyperparameterTexts.brief(
        counts.entrySet().stream()
            .filter(layer -> layer.getValue() > 0)
            .map(layer -> (layer.getValue() == 1 ? "" : layer.getValue() + " × ") + layer.getKey())
            .collect(Collectors.joining(", ")));
  }

  private static Stream<String> parts(String network) {
    return Stream.of(network.split("[,()]")).map(String::strip).filter(part -> !part.isEmpty());
  }
}
