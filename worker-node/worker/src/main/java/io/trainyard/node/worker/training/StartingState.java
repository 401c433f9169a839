package io.trainyard.node.worker.training;

import io.trainyard.contract.run.Steering;
import io.trainyard.engine.train.AppliedSteering;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The state from which an attempt starts to train.
 *
 * @param iteration the number of iterations that are already done
 * @param setUp makes a job start from this state and repeat the recorded steering
 */
record StartingState(
    long iteration,
    int epochsDone,
    BiFunction<TrainingJob, List<AppliedSteering>, TrainingJob> setUp) {

  static StartingState newNetwork() {
    return new StartingState(0, 0, TrainingJob::withRecordedSteering);
  }

  static StartingState resumed(TrainingSnapshot state) {
    return new StartingState(
        state.progress().iteration(),
        state.progress().epochsDone(),
        (job, steering) -> job.resumingFrom(state, steering));
  }

  /** Continues from the state in which another run ended. */
  static StartingState continued(TrainingSnapshot state) {
    return new StartingState(
        state.progress().iteration(),
        state.progress().epochsDone(),
        (job, steering) -> job.continuingFrom(state).withRecordedSteering(steering));
  }

  TrainingJob applyTo(TrainingJob job, List<Steering> plan) {
    List<AppliedSteering> recorded = new ArrayList<>();
    for (Steering steering : plan) {
      Long lastIterationBefore = steering.iteration();
      if (lastIterationBefore != null) {
        // The journal names the last iteration before a change, the engine the first one after it.
        recorded.add(
            AppliedSteering.recorded(TrainingControl.request(steering), lastIterationBefore + 1));
      }
    }
    return setUp.apply(job, recorded);
  }
}
