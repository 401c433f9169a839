package io.trainyard.node.worker;

import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.store.BlobContent;
import io.trainyard.node.store.BlobKind;
import io.trainyard.node.store.BlobRecord;
import java.util.Map;

/** Stores the model of a finished training and creates the run's result. Blocking. */
final class ModelSaver {
  private static final double NANOS = 1e9;

  private final VerifiedBlobs blobs;

  ModelSaver(VerifiedBlobs blobs) {
    this.blobs = blobs;
  }

  /** Stores a blob and checks what has been stored. */
  @FunctionalInterface
  interface VerifiedBlobs {
    BlobRecord put(BlobKind kind, BlobContent content, Map<String, String> attributes);
  }

  /**
   * Stores the model; retries while the store is unavailable.
   *
   * @param submitted describes the run as it was submitted
   */
  RunResult save(
      AttemptSpec attemptSpec,
      ModelProvenance submitted,
      TrainingOutcome.Finished finished,
      double loadSeconds,
      TrainingControl control) {
    long start = System.nanoTime();
    ModelProvenance provenance =
        submitted.withProgress(
            finished.hyperparameters(), finished.epochs(), Math.toIntExact(finished.iteration()));
    TrainedModel trained = new TrainedModel(finished.network(), provenance);
    Map<String, String> attributes =
        Map.of("run", attemptSpec.runId(), "attempt", Integer.toString(attemptSpec.attempt()));
    BlobRecord model =
        control.retryUntilImmediateStop(
            () -> blobs.put(BlobKind.MODEL, out -> ModelFile.write(trained, out), attributes));
    double saveSeconds = (System.nanoTime() - start) / NANOS;
    return result(model, finished, seconds(finished.phaseTimes(), loadSeconds, saveSeconds));
  }

  private static RunResult result(
      BlobRecord model, TrainingOutcome.Finished finished, PhaseTimes seconds) {
    return new RunResult(
        model.id(),
        model.rawBytes(),
        finished.network().parameterCount(),
        finished.epochs(),
        finished.iteration(),
        finished.trainLoss(),
        finished
            .best()
            .map(BestEpoch::score)
            .or(() -> finished.validation().map(EvaluationResult::score))
            .map(Score::accuracyOf)
            .orElse(null),
        finished.test().score().accuracyOrZero(),
        finished.test().loss(),
        finished.test().confusion(),
        finished.imagesPerSecond(),
        seconds,
        finished.workers().isEmpty() ? null : finished.workers(),
        finished.best().map(BestEpoch::epoch).orElse(null));
  }

  private static PhaseTimes seconds(PhaseTimes times, double load, double save) {
    return new PhaseTimes(load + times.load(), times.train(), times.validate(), times.test(), save);
  }
}
