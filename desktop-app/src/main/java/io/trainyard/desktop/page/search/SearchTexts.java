package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.search.RowColumns.State;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Texts that describe searches and their trials. Immutable. */
record SearchTexts(Translations texts) {
  private static final char NO_BREAK_SPACE = '\u00a0';

  /** Returns the given name, or one such as {@code mnist-cnn-df42b9e8}. */
  static String name(SearchView search) {
    return RunTexts.name(search.name(), search.dataset(), "search", search.searchId());
  }

  State state(SearchView search) {
    String word = texts.of("search.state.", search.state());
    return new State(StatusTone.of(search.state()), word, ReasonTexts.of(texts, search));
  }

  State state(TrialView trial) {
    String word = new RunTexts(texts).state(DisplayedState.of(trial.state(), trial.codedReason()));
    return new State(StatusTone.of(trial.state()), word, ReasonTexts.of(texts, trial));
  }

  /** The name of a hyperparameter; its key if a newer cluster has it and we do not. */
  String hyperparameter(String key) {
    return HyperparameterCatalog.find(key).map(this::label).orElse(key);
  }

  String label(HyperparameterDefinition<?> hyperparameter) {
    return hyperparameter.label(texts.locale());
  }

  String value(@Nullable Object value) {
    if (value instanceof Number number) {
      return texts.formats().shortest(number.doubleValue());
    } else if (value instanceof List<?> list) {
      return list.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
    return value == null ? LocalFormats.NONE : value.toString();
  }

  /** The values of all varied hyperparameters in one line. */
  String settings(Map<String, Object> settings) {
    return settings.entrySet().stream()
        .map(
            setting ->
                hyperparameter(setting.getKey())
                    + " "
                    + HyperparameterTexts.brief(value(setting.getValue())))
        .map(setting -> setting.replace(' ', NO_BREAK_SPACE))
        .collect(Collectors.joining("  ·  "));
  }

  ScoreTexts scores(SearchView search) {
    return new ScoreTexts(texts, search.scoreMetric());
  }

  /** About how long the search still takes; empty while that is unknown. */
  Optional<String> timeLeft(SearchView search) {
    return search.timeLeft().filter(left -> left.toSeconds() > 0).map(texts.formats()::duration);
  }

  /** The time from the start to the end, or until now. */
  String time(SearchView search, Instant now) {
    Instant ended = search.endedAt();
    return texts
        .formats()
        .duration(Duration.between(search.submittedAt(), ended == null ? now : ended));
  }
}
