package io.trainyard.cli.train;

import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import org.jspecify.annotations.Nullable;

/** Shows a run from its submission to its end. For one thread. */
interface TrainingView {
  void submitted(RunView run);

  /** Shows an event, given the state of the run after it. */
  void event(StreamEvent event, FollowedRunState now);

  /** Called regularly while no event arrives. */
  default void tick(FollowedRunState now) {}

  /** Called regularly while an encoder is prepared, because that step sends no events. */
  void polled(RunView run);

  /**
   * Called every few seconds during the training, because no event describes the run's computers.
   */
  default void polledComputers(RunView run) {}

  void finished(RunView run, @Nullable Improvement improvement, RunChanges.@Nullable Effect effect);
}
