package io.trainyard.cli.train;

import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.RunView;

/** Shows a run from its submission to its end. For one thread. */
interface TrainingView {
  void submitted(RunView run);

  /** An event, and the state of the run after it. */
  void event(StreamEvent event, FollowedRunState now);

  /** Called regularly while no event arrives. */
  void tick(FollowedRunState now);

  void finished(RunView run);
}
