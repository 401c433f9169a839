package io.trainyard.desktop.shared.command;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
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
  RESUME_SCRIPT,
  RUN_AGAIN,
  SEARCH,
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
      case RETRY, CONTINUE, CLONE, RUN_AGAIN, SEARCH -> Route.RUN_CLONE;
      case PAUSE, RESUME, RESUME_SCRIPT, STOP, CANCEL, STEER, EDIT, ARCHIVE, UNARCHIVE, REMOVE ->
          Route.RUN_REMOVE;
    };
  }

  /** Whether the command applies to all these runs. Some commands need exactly one. */
  public boolean appliesTo(List<RunView> runs) {
    return !runs.isEmpty()
        && (runs.size() == 1 || !needsOneRun())
        && runs.stream().allMatch(this::appliesTo);
  }

  public boolean needsOneRun() {
    return List.of(OPEN, STEER, CONTINUE, CLONE, EDIT, RESUME_SCRIPT, RUN_AGAIN, SEARCH)
        .contains(this);
  }

  /**
   * Whether the command is offered for all trials of a search together. A search itself starts,
   * pauses and ends its trials.
   */
  public boolean isForTrialsOfSearches() {
    return this == ARCHIVE || this == UNARCHIVE || this == EXPORT || this == REMOVE;
  }

  private boolean appliesTo(RunView run) {
    boolean script = run.script() != null;
    if (script && List.of(CLONE, CONTINUE, STEER, PAUSE, RETRY).contains(this)) {
      // Trainyard does not have the state of a script.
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
      case RESUME_SCRIPT -> script && ended && run.origin() == null;
      case RUN_AGAIN, SEARCH -> script;
      case CONTINUE -> ended && (run.result() == null || !run.result().keptFrozenEncoder());
      case EXPORT, REMOVE -> ended;
      case ARCHIVE -> ended && !run.archived();
      case UNARCHIVE -> run.archived();
    };
  }
}
