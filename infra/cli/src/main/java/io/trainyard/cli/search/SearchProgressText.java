package io.trainyard.cli.search;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.HyperparameterText;
import io.trainyard.cli.text.ProgressBar;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Prints the progress of a search as lines for people, with a progress bar on a terminal. */
final class SearchProgressText implements SearchProgressView {
  private static final int SHOWN_TRIALS = 5;

  private final TerminalOutput output;
  private final UnaryOperator<String> datasetName;
  private @Nullable SearchState state;
  private @Nullable String bestRunId;
  private @Nullable String obstacle;
  private int endedTrials;
  private boolean inFinal;

  /**
   * @param datasetName finds the name of a dataset that was given by its id
   */
  SearchProgressText(TerminalOutput output, UnaryOperator<String> datasetName) {
    this.output = output;
    this.datasetName = datasetName;
  }

  @Override
  public void submitted(SearchView search) {
    ModelChoice choice = search.choice();
    if (choice != null) {
      output.printSentence(Words.safe(choice.reason()));
    }
    output.printSentence(
        "Search %s: %s%s, %s"
            .formatted(
                output.style().bold(search.searchId()),
                ModelNames.PLAIN.of(search),
                search.script() == null
                    ? " on " + Words.safe(datasetName.apply(search.dataset()))
                    : "",
                SearchDetailsText.plan(search)));
    output.printSentence("Varies " + SearchDetailsText.space(search));
    SearchGoal goal = search.goal();
    if (goal != null && goal.values() == null && search.method() == SearchMethod.ASHA) {
      output.printSentence(
          "Bad trials stop early once a trial has ended. With `--epochs N`, the number of times that the script logs the metric, they do so from the start.");
    }
  }

  @Override
  public void changed(SearchView now) {
    boolean finalBegins = !inFinal && !now.finalRunIds().isEmpty();
    inFinal |= finalBegins;
    boolean newObstacle = now.codedReason() != null && !now.codedReason().code().equals(obstacle);
    obstacle = newObstacle ? Objects.requireNonNull(now.codedReason()).code() : obstacle;
    if (now.state() != state || finalBegins || newObstacle) {
      state = now.state();
      line(output.style().state(state) + ": " + Words.safe(now.reason()) + resumption(now));
    }
    if (!Objects.equals(now.bestRunId(), bestRunId)) {
      bestRunId = now.bestRunId();
      SearchDetailsText.best(now).ifPresent(best -> line(describe(now, best)));
    }
    progress(now);
  }

  private static String resumption(SearchView now) {
    return now.state() == SearchState.PAUSED
        ? "; to continue: `trainyard search resume " + now.searchId() + "`"
        : "";
  }

  private static String describe(SearchView search, TrialView best) {
    return "Trial %s is the best so far: %s after %s %s, with %s"
        .formatted(
            best.number(),
            SearchDetailsText.bestResult(search).orElse("-"),
            search.goal() == null ? "epoch" : "value",
            best.epochs(),
            Words.safe(HyperparameterText.of(best.settings())));
  }

  /** Without a terminal, prints a line when a trial has ended. */
  private void progress(SearchView now) {
    String trials = now.endedTrials() + "/" + now.runs() + " trials";
    List<String> details = details(now);
    if (output.interactive()) {
      double fraction = (double) now.endedTrials() / now.runs();
      int width = output.width().getAsInt();
      output.redraw(ProgressBar.line(trials + " ", fraction, details, width, output.unicode()));
    } else if (now.endedTrials() > endedTrials) {
      output.print(trials + ", " + String.join(", ", details));
    }
    endedTrials = now.endedTrials();
  }

  private static List<String> details(SearchView now) {
    List<String> details = new ArrayList<>();
    SearchDetailsText.bestResult(now).ifPresent(best -> details.add("best " + best));
    long running = now.trials().stream().filter(trial -> trial.state() == RunState.RUNNING).count();
    details.add(running + " running");
    now.timeLeft().ifPresent(time -> details.add("ETA " + QuantityFormat.clock(time)));
    return details;
  }

  @Override
  public void ended(SearchView search) {
    output.redraw("");
    List<TrialView> trials = TrialTable.ranked(search);
    if (!trials.isEmpty()) {
      int shown = Math.min(SHOWN_TRIALS, trials.size());
      TrialTable.lines(trials.subList(0, shown), search.scoreMetric(), search.goal(), output)
          .forEach(output::print);
      if (shown < trials.size()) {
        output.printSentence(
            "These are the best %s of %s trials; `trainyard search show %s` lists all."
                .formatted(shown, trials.size(), search.searchId()));
      }
    }
    SearchDetailsText.outcome(search).forEach(output::print);
  }

  private void line(String text) {
    output.redraw("");
    output.printSentence(text);
  }
}
