package io.trainyard.desktop.shared.command;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptView;
import java.util.List;
import java.util.Locale;

/** The commands on runs. */
public enum RunCommand {
  OPEN,
  PAUSE,
  RESUME,
  STOP,
  CANCEL,
  STEER,
  RETRY,
  CONTINUE,
  CLONE,
  EDIT,
  ARCHIVE,
  UNARCHIVE,
  EXPORT,
  REMOVE;

  public String key() {
    return "runs.command." + name().toLowerCase(Locale.ROOT);
  }

  /** Returns a route that asks of its caller what the command does. */
  public Route route() {
    return switch (this) {
      case OPEN, EXPORT -> Route.RUN;
      case RETRY, CONTINUE, CLONE -> Route.RUN_CLONE;
      case PAUSE, RESUME, STOP, CANCEL, STEER, EDIT, ARCHIVE, UNARCHIVE, REMOVE -> Route.RUN_REMOVE;
    };
  }

  /** Whether the command applies to all these runs. Some commands need exactly one. */
  public boolean appliesTo(List<RunView> runs) {
    return !runs.isEmpty()
        && (runs.size() == 1 || !needsOneRun())
        && runs.stream().allMatch(this::appliesTo);
  }

  public boolean needsOneRun() {
    return this == OPEN || this == STEER || this == CONTINUE || this == CLONE || this == EDIT;
  }

  /**
   * Whether the command is offered for all trials of a search together. A search itself starts,
   * pauses and ends its trials.
   */
  public boolean isForTrialsOfSearches() {
    return this == ARCHIVE || this == UNARCHIVE || this == EXPORT || this == REMOVE;
  }

  private boolean appliesTo(RunView run) {
    ScriptView script = run.script();
    if (script != null
        && (List.of(CLONE, CONTINUE, STEER, PAUSE).contains(this)
            || (this == RETRY && script.spec().job() == null))) {
      // Trainyard has neither the state of a script, nor the folder of one that was not queued.
      return false;
    }
    boolean ended = run.state().isTerminal();
    return switch (this) {
      case OPEN, CLONE, EDIT -> true;
      case PAUSE -> !ended && run.state() != RunState.PAUSED && run.state() != RunState.PAUSING;
      case RESUME -> run.state() == RunState.PAUSED || run.state() == RunState.PAUSING;
      case STOP -> !ended && run.trial() == null && TrainingSentences.reachedIteration(run) > 0;
      case CANCEL, STEER -> !ended;
      case RETRY -> ended && run.state() != RunState.SUCCEEDED;
      case CONTINUE -> ended && (run.result() == null || !run.result().keptFrozenEncoder());
      case EXPORT, REMOVE -> ended;
      case ARCHIVE -> ended && !run.archived();
      case UNARCHIVE -> run.archived();
    };
  }
}
