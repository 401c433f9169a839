package io.trainyard.desktop.text;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Texts and figures that describe runs. Immutable. */
public record RunTexts(Translations texts) {
  private static final int SHORT_ID = 8;

  /** The name by which every page shows the run. */
  public static String name(RunView run) {
    return name(run.name(), run.work().subject(), run.work().kindInName(), run.runId());
  }

  /** The given name, or one such as {@code mnist-cnn-df42b9e8}. */
  public static String name(@Nullable String given, String dataset, String kind, String runId) {
    if (given != null) {
      return given;
    }
    return Stream.of(DatasetNames.isId(dataset) ? "" : dataset, kind, shortId(runId))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("-"));
  }

  public static String shortId(String id) {
    return id.length() <= SHORT_ID ? id : id.substring(0, SHORT_ID);
  }

  /**
   * The name of a request for its progress and its errors, which can appear on any page. So it
   * names the run.
   *
   * @param command the text of the button or menu item
   */
  public String request(String command, RunView run) {
    return texts.get("runs.request", command.replace("…", ""), name(run));
  }

  /** The state, or the step by which the run prepares its training. */
  public String state(RunView run) {
    if (EstimateTexts.isNearChance(run)) {
      return texts.get(EstimateTexts.isForecast(run) ? "state.nearRepeating" : "state.nearChance");
    }
    return PreparationProgress.of(run)
        .map(now -> texts.of("state.", now.step()))
        .orElseGet(() -> state(DisplayedState.of(run)));
  }

  public String state(DisplayedState state) {
    return texts.of("state.", state);
  }

  /** How an attempt of a run has ended, or what it does now. */
  public String outcome(RunView run, AttemptView attempt) {
    boolean stopped =
        attempt.wasCancelled() && DisplayedState.of(run) == DisplayedState.STOPPED_EARLY;
    String outcome = stopped ? DisplayedState.STOPPED_EARLY.name() : attempt.outcome();
    return texts.find("run.outcome." + outcome.toLowerCase(Locale.ROOT)).orElse(outcome);
  }

  /** The progress in percent. A script has no known end, so it has its step. */
  public String progressText(RunView run) {
    if (run.script() != null) {
      return new ScriptTexts(texts).step(run.script());
    }
    return isProgressKnown(run) ? texts.formats().percent(progress(run)) : LocalFormats.NONE;
  }

  /** The completed fraction of all iterations or of the step before them, from 0 to 1. */
  public static double progress(RunView run) {
    return PreparationProgress.of(run)
        .map(PreparationProgress::share)
        .orElseGet(() -> trainingProgress(run));
  }

  private static double trainingProgress(RunView run) {
    RunProgress progress = run.progress();
    if (run.state() == RunState.SUCCEEDED) {
      return 1;
    } else if (progress == null || progress.totalIterations() == 0) {
      return checkpointProgress(run);
    }
    return (double) progress.iteration() / progress.totalIterations();
  }

  /** Whether the progress is known. A run that stopped early may have left none. */
  public static boolean isProgressKnown(RunView run) {
    if (run.script() != null) {
      return run.state() == RunState.SUCCEEDED;
    }
    return !run.state().isTerminal()
        || run.state() == RunState.SUCCEEDED
        || run.progress() != null
        || run.checkpoint() != null
        || run.startedAt() == null;
  }

  /**
   * A paused run reports no progress. The checkpoint of an earlier version tells only its epoch.
   */
  private static double checkpointProgress(RunView run) {
    var checkpoint = run.checkpoint();
    if (checkpoint == null) {
      return 0;
    }
    if (checkpoint.totalIterations() != null) {
      return Math.min(1, (double) checkpoint.iteration() / checkpoint.totalIterations());
    }
    boolean atEnd = checkpoint.validationScore() != null;
    double epochs = atEnd ? checkpoint.epoch() : checkpoint.epoch() - 1;
    return Math.min(1, epochs / run.training().hyperparameters().epochs());
  }

  /** Whether a time budget decides the epochs of a run. Steering the epochs ends that. */
  public static boolean followsClock(RunView run) {
    return TimeText.secondsOf(run.training().hyperparameters()) > 0
        && run.steering().stream().noneMatch(one -> one.key() == SteerKey.EPOCHS && one.applied());
  }

  /** Whether a run has trained to the end, and its model is being tested or stored. */
  public static boolean isFinishing(RunView run) {
    RunProgress progress = run.progress();
    return run.state() == RunState.RUNNING
        && progress != null
        && (progress.phase() == RunProgress.Phase.TESTING
            || progress.phase() == RunProgress.Phase.SAVING);
  }

  /** Whether a run has trained its networks, and now grows trees and tests them. */
  public static boolean growsTrees(RunView run) {
    RunProgress progress = run.progress();
    return run.training().hyperparameters().trees()
        && progress != null
        && progress.phase() == RunProgress.Phase.TESTING;
  }

  /** The end of the run. If it ended without an event, the time when that was noticed. */
  public static Instant endedAt(RunView run) {
    return Objects.requireNonNullElse(run.endedAt(), run.since());
  }
}
