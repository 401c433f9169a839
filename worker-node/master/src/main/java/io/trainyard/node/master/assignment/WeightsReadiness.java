package io.trainyard.node.master.assignment;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.RunError;
import io.trainyard.node.run.StateExplanation;

/** Tells whether the cluster has the weights that a run needs. Never blocks. */
@FunctionalInterface
public interface WeightsReadiness {
  /** May start to fetch them in the background. */
  Answer lookUp(String runId, Encoder encoder);

  sealed interface Answer {
    record Ready() implements Answer {}

    record Pending(StateExplanation reason) implements Answer {}

    /** The fetch for which this run has waited has failed. */
    record Failed(RunError error) implements Answer {}
  }
}
