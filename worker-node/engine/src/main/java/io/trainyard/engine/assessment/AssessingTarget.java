package io.trainyard.engine.assessment;

import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.targets.Target;
import java.io.IOException;
import java.util.Optional;

/** A task that assesses its models itself, because its predictions cannot be scored one by one. */
public interface AssessingTarget extends Target {
  /** Does the work of {@link Assessor#assess} for a model with this target. */
  Optional<Assessor.Result> assess(
      FinishedTraining training, Diagnosis diagnosis, DataChanges changes) throws IOException;
}
