package io.trainyard.node.run;

import io.trainyard.contract.run.RunState;

/** Whether an event of the journal counts. */
public sealed interface EventDecision {

  record Counted() implements EventDecision {}

  /** The event is late, repeated, or not from the attempt's owner. Nothing changes. */
  record Ignored(String why) implements EventDecision {}

  /** The run's state does not allow the user's request. */
  record Rejected(RunState state, String why) implements EventDecision {}

  record UnknownRun() implements EventDecision {}

  default boolean counted() {
    return this instanceof Counted;
  }
}
