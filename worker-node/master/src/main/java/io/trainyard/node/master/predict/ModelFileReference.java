package io.trainyard.node.master.predict;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.Prediction.Stage;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunResult;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;

/**
 * The file to use for predictions of a run: its model or its newest checkpoint.
 *
 * @param epoch the epoch it was saved in, from 1
 * @param iteration the iteration it was saved after, from 1
 */
public record ModelFileReference(
    Run run, Stage stage, String blobId, long bytes, int epoch, long iteration) {

  /**
   * Chooses the newest file of a run.
   *
   * @throws TrainyardException MODEL_NOT_FOUND if the run has none
   */
  static ModelFileReference of(Run run) {
    if (run.isScript()) {
      throw RunErrors.withoutModel(run.id());
    }
    if (run.phase() instanceof RunPhase.Succeeded succeeded) {
      return finished(run, succeeded.result());
    }
    Checkpoint newest = run.checkpoints().newest().orElseThrow(() -> noCheckpointYet(run));
    return new ModelFileReference(
        run, Stage.CHECKPOINT, newest.blobId(), newest.bytes(), newest.epoch(), newest.iteration());
  }

  private static ModelFileReference finished(Run run, RunResult result) {
    if (!run.hasModel()) {
      throw TrainyardException.of(
          ErrorCode.MODEL_NOT_FOUND, CodedReason.of(ReasonCode.RUN_WITHOUT_MODEL), run.id());
    }
    return new ModelFileReference(
        run,
        Stage.FINAL,
        result.modelId(),
        result.modelBytes(),
        result.epochs(),
        result.lastIteration());
  }

  private static TrainyardException noCheckpointYet(Run run) {
    return new TrainyardException(
        ErrorCode.MODEL_NOT_FOUND,
        "Run "
            + run.id()
            + " is "
            + run.state()
            + " and has no checkpoint"
            + (run.hasEnded()
                ? "."
                : " yet; it saves one at the end of each epoch at the latest."));
  }

  public static TrainyardException missingFile(Run run) {
    return new TrainyardException(
        ErrorCode.MODEL_NOT_FOUND,
        "The file of run " + run.id() + "'s model does not exist any more.");
  }
}
