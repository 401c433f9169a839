package io.trainyard.cli.search;

import io.trainyard.cli.text.HyperparameterText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

final class SearchDetailsText {
  private static final int MAX_NAMED_RUNS = 6;

  private SearchDetailsText() {}

  /** Returns a text such as {@code asha, 30 trials of up to 9 epochs, 60 minutes}. */
  static String plan(SearchView search) {
    Integer minutes = search.minutes();
    SearchGoal goal = search.goal();
    return "%s, %s %s%s"
        .formatted(
            search.method().name().toLowerCase(Locale.ROOT),
            QuantityFormat.count(search.runs(), "trial"),
            goal == null
                ? "of up to " + QuantityFormat.count(search.epochs(), "epoch")
                : (goal.maximize() ? "to maximize " : "to minimize ") + goal.metric(),
            minutes == null ? "" : ", " + QuantityFormat.count(minutes, "minute"));
  }

  /** Returns a text such as {@code learning rate 0.0001..0.01; dropout 0,0.2,0.5}. */
  static String space(SearchView search) {
    return Words.safe(
        search.space().entrySet().stream()
            .map(entry -> HyperparameterText.name(entry.getKey()) + " " + entry.getValue())
            .collect(Collectors.joining("; ")));
  }

  /**
   * Returns a text such as {@code validation 97.10 %} or {@code val/f1 0.83}; empty without one.
   */
  static Optional<String> bestResult(SearchView search) {
    SearchGoal goal = search.goal();
    return goal == null
        ? Optional.ofNullable(search.bestScore()).map(best -> "validation " + ScoreText.value(best))
        : Optional.ofNullable(search.bestValue())
            .map(best -> goal.metric() + " " + SearchGoal.text(best));
  }

  static Optional<TrialView> best(SearchView search) {
    return search.trials().stream()
        .filter(trial -> trial.runId().equals(search.bestRunId()))
        .findFirst();
  }

  /** The trials that are as good as the best one, its label and command, and the conclusion. */
  static List<String> outcome(SearchView search) {
    List<String> lines = new ArrayList<>();
    List<String> close = search.withinNoise().stream().map(String::valueOf).toList();
    if (!close.isEmpty()) {
      lines.add(
          "Not significantly worse than the best trial: %s %s."
              .formatted(
                  close.size() == 1 ? "trial" : "trials", Words.some(close, MAX_NAMED_RUNS)));
    }
    if (search.label() != null) {
      lines.add("The best model has the label " + Words.safe(search.label()) + ".");
    }
    if (search.command() != null) {
      // A trial that failed or was stopped can have a better score in the table.
      String trial =
          best(search)
              .map(best -> "trial " + best.number() + ", the best one")
              .orElse("the best trial");
      lines.add("To repeat " + trial + ":");
      lines.add("  " + Words.safe(search.command()));
    }
    if (search.conclusion() != null) {
      lines.addAll(List.of(Words.safe(search.conclusion().sentence()).split("(?<=\\.) ", -1)));
    }
    return lines;
  }
}
