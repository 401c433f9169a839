package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Texts that describe searches and their trials. Immutable. */
record SearchTexts(Translations texts) {
  private static final char NO_BREAK_SPACE = '\u00a0';

  /** Returns the given name, or one such as {@code mnist-cnn-df42b9e8}. */
  static String name(SearchView search) {
    return RunTexts.name(search.name(), search.dataset(), "search", search.searchId());
  }

  /** The name of a hyperparameter; its key if the catalog does not have it. */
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
        .map(setting ->
            hyperparameter(setting.getKey())
                + " "
                + HyperparameterTexts.brief(value(setting.getValue())))
        .map(setting -> setting.replace(' ', NO_BREAK_SPACE))
        .collect(Collectors.joining("  ·  "));
  }

  ScoreTexts scores(SearchView search) {
    return new ScoreTexts(texts, search.scoreMetric());
  }

  /** What the search optimises: the validation score, or the metric of a script. */
  String goal(SearchView search) {
    SearchGoal goal = search.goal();
    return goal == null ? scores(search).get("validation") : goal.metric();
  }

  /** Returns the goal's value in a trial; null before the first one. */
  static @Nullable Double result(TrialView trial) {
    Score score = trial.validationScore();
    return score == null ? trial.value() : Double.valueOf(score.value());
  }

  String result(SearchView search, @Nullable Double value) {
    if (value == null) {
      return LocalFormats.NONE;
    }
    return search.goal() == null
        ? scores(search).value(value)
        : texts.formats().shortest(SearchGoal.rounded(value));
  }

  /** A script's progress is counted in the logged values of its goal. */
  String epochs(SearchView search) {
    return texts.get(search.goal() == null ? "search.column.epochs" : "search.column.values");
  }
}
