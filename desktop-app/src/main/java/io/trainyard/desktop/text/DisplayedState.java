package io.trainyard.desktop.text;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The states of runs that users see. REST answers and the command line call a trial that its search
 * has stopped cancelled; here it has a state of its own, because nobody has cancelled it. So has a
 * running script that is silent.
 */
public enum DisplayedState {
  QUEUED,
  STARTING,
  RUNNING,
  NO_CONTACT,
  PAUSING,
  PAUSED,
  SUCCEEDED,
  STOPPED_EARLY,
  FAILED,
  CANCELLED;

  private static final Set<String> STOPPED_BY_SEARCH =
      Set.of(
          ReasonCode.WORSE_TRIAL.name(),
          ReasonCode.WORSE_SCRIPT_TRIAL.name(),
          ReasonCode.STOPPED_BY_SEARCH.name());

  public static DisplayedState of(RunView run) {
    return of(run.state(), run.codedReason());
  }

  public static DisplayedState of(RunState state, @Nullable CodedReason reason) {
    if (reason != null && reason.code().equals(ReasonCode.SCRIPT_NO_CONTACT.name())) {
      return NO_CONTACT;
    }
    return state == RunState.CANCELLED
            && reason != null
            && STOPPED_BY_SEARCH.contains(reason.code())
        ? STOPPED_EARLY
        : valueOf(state.name());
  }
}
