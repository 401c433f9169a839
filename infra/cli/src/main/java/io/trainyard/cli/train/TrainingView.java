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
  void tick(FollowedRunState now);

  /** Is called regularly for a run with an encoder until its first iteration, as no events come. */
  void polled(RunView run);

  /** Is called every few seconds during the training, for what no event says of its computers. */
  default void polledComputers(RunView run) {}

  void finished(RunView run, @Nullable Improvement improvement, RunChanges.@Nullable Effect effect);
}
