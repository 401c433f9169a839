package io.trainyard.engine.train;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.data.item.Split;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.folds.HeldOutSample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the network of a {@link TrainingLoop} on the validation and test splits, and keeps a
 * sample of its predictions for the verdict. An empty result means that the training was stopped.
 * Not thread-safe.
 */
final class HeldOutEvaluator {
  private final TrainingJob job;
  private final TrainingListener listener;
  private final PhaseTimer timer;
  private final SplitEvaluator evaluator;
  private final HeldOutSample sample;
  private final List<HeldOutPrediction> testPredictions = new ArrayList<>();

  /** The last planned validation keeps its predictions, so that it need not run a second time. */
  private @Nullable List<HeldOutPrediction> validationPredictions;

  private double validationSeconds;

  HeldOutEvaluator(
      TrainingJob job,
      Network network,
      TrainingListener listener,
      SuspensionTimer stopSignal,
      PhaseTimer timer) {
    this.job = job;
    this.listener = listener;
    this.timer = timer;
    this.evaluator = new SplitEvaluator(List.of(network), listener, stopSignal, timer);
    this.sample =
        HeldOutSample.of(
            job.validation().items() + job.test().items(), job.layout().target().predictionSize());
  }

  Optional<EvaluationResult> validateInitialNetwork() throws IOException {
    return validate(listener::validationBatchDone);
  }

  /**
   * @param otherWork runs after every few items, if the owner has any
   */
  Optional<EvaluationResult> validateEpoch(boolean isLastPlanned, @Nullable Runnable otherWork)
      throws IOException {
    validationPredictions = isLastPlanned ? new ArrayList<>() : null;
    SplitEvaluator.OutputSink sink = listener::validationBatchDone;
    if (validationPredictions != null) {
      sink = collectInto(validationPredictions, Split.VALIDATION).and(sink);
    }
    if (otherWork != null) {
      sink = sink.and((first, batch, outputs) -> otherWork.run());
    }
    evaluator.useSmallBatches(otherWork != null);
    double before = timer.seconds(TrainingPhase.VALIDATE);
    evaluator.useOnePass(!isLastPlanned && !anyEpochCanBecomeModel());
    Optional<EvaluationResult> result = validate(sink);
    evaluator.useOnePass(false);
    validationSeconds = timer.seconds(TrainingPhase.VALIDATE) - before;
    return result;
  }

  /** Then all epochs are scored as the model is. A fold keeps the predictions of its validation. */
  private boolean anyEpochCanBecomeModel() {
    return job.keepsBest()
        || job.hyperparameters().get(HyperparameterCatalog.PATIENCE, job.layout().model()) > 0
        || job.hyperparameters().folds() > 1;
  }

  private Optional<EvaluationResult> validate(SplitEvaluator.OutputSink sink) throws IOException {
    listener.phaseStarted(TrainingPhase.VALIDATE);
    return evaluator.evaluate(job.validation(), TrainingPhase.VALIDATE, sink);
  }

  /** Returns how long the validation of the last epoch took, or 0 before the first. */
  long lastValidationNanos() {
    return Math.round(validationSeconds * 1e9);
  }

  /** Must be called when the network gets other parameters than those that were validated last. */
  void discardValidationPredictions() {
    validationPredictions = null;
  }

  Optional<EvaluationResult> test(KnownPredictions known) throws IOException {
    evaluator.useSmallBatches(false);
    listener.phaseStarted(TrainingPhase.TEST);
    return evaluator.evaluate(
        job.test(), TrainingPhase.TEST, known, collectInto(testPredictions, Split.TEST));
  }

  /**
   * Returns the sampled predictions of {@link #test}, followed by those for the validation split.
   */
  Optional<List<HeldOutPrediction>> predictions() throws IOException {
    List<HeldOutPrediction> all = new ArrayList<>(testPredictions);
    if (validationPredictions != null) {
      all.addAll(validationPredictions);
      return Optional.of(all);
    }
    return evaluator
        .evaluate(job.validation(), TrainingPhase.VALIDATE, collectInto(all, Split.VALIDATION))
        .map(completed -> all);
  }

  private SplitEvaluator.OutputSink collectInto(List<HeldOutPrediction> kept, Split split) {
    return sample.collectInto(kept, split, job.layout().target());
  }
}
