package io.trainyard.node.worker;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.node.run.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one attempt needs to know to train its run.
 *
 * @param checkpoints the run's checkpoints, newest first; training resumes from the first one that
 *     is valid
 * @param startFrom checkpoint or model of another run to start from if there is no valid
 *     checkpoint; null for a new network
 * @param steering the changes to apply, see {@link io.trainyard.node.run.SteeringList#plan}
 * @param failure why the run has to fail without training; usually null
 * @param earlier the estimate of a model of an earlier version of the dataset
 * @param continuedEpoch see {@link Task#continuedEpoch}
 * @param failed the settings of its ancestors to which no advice may lead back
 */
public record AttemptSpec(
    String runId,
    int attempt,
    RunSpec spec,
    String datasetId,
    List<Checkpoint> checkpoints,
    @Nullable Checkpoint startFrom,
    List<Steering> steering,
    @Nullable RunError failure,
    @Nullable Estimate earlier,
    @Nullable Integer continuedEpoch,
    FailedSettings failed) {

  public AttemptSpec {
    checkpoints = List.copyOf(checkpoints);
    steering = List.copyOf(steering);
  }

  /** Takes the state of the run after its claim has won. */
  static AttemptSpec of(Task task, Run run, FailedSettings failed) {
    List<Checkpoint> newestFirst = new ArrayList<>(run.checkpoints().kept());
    Collections.reverse(newestFirst);
    // The permission was checked for the journal's run, so a task must not decide what runs.
    boolean script = run.isScript() || task.spec() instanceof ScriptRunSpec;
    return new AttemptSpec(
        task.runId(),
        task.attempt(),
        script ? run.spec() : task.spec(),
        task.datasetId(),
        newestFirst,
        run.submission().startFrom(),
        run.steering().plan(),
        task.failure(),
        task.earlier(),
        task.continuedEpoch(),
        failed);
  }

  /** For the backend that trains, which gets no scripts. */
  public TrainingSpec training() {
    return spec.training();
  }
}
