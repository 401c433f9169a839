package io.trainyard.engine.checkpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.train.TrainingProgress;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.engine.train.folds.FoldProgress;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The JSON entry of a checkpoint file, which has everything except the arrays. */
record CheckpointHeader(
    int format,
    String runId,
    int attempt,
    ModelProvenance provenance,
    TrainingProgress progress,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<FoldProgress> folds) {
  /**
   * The format without best parameters. Add a new one if older versions would misread new files.
   */
  static final int FORMAT = 1;

  /** The format that also has the best epoch's parameters. */
  static final int WITH_BEST = 2;

  CheckpointHeader {
    Objects.requireNonNull(runId, "runId");
    Objects.requireNonNull(provenance, "provenance");
    Objects.requireNonNull(progress, "progress");
    folds = folds == null ? null : List.copyOf(folds);
  }

  boolean isKnownFormat() {
    return format == FORMAT || format == WITH_BEST;
  }

  boolean hasBest() {
    return format == WITH_BEST;
  }

  /** Returns the number of floats in the out-of-fold predictions of all folds. */
  long predictionFloats() {
    return folds == null ? 0 : folds.stream().mapToLong(FoldProgress::answers).sum();
  }

  static CheckpointHeader of(TrainingCheckpoint checkpoint) {
    TrainingSnapshot.Folds folds = checkpoint.state().folds();
    return new CheckpointHeader(
        checkpoint.state().bestParameters() == null ? FORMAT : WITH_BEST,
        checkpoint.runId(),
        checkpoint.attempt(),
        checkpoint.provenance(),
        checkpoint.state().progress(),
        folds == null ? null : folds.progress());
  }
}
