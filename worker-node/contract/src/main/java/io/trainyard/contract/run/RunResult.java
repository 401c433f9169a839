package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run that has succeeded.
 *
 * @param modelId id of the model: the SHA-256 of the model file in hex
 * @param modelBytes size of the model file
 * @param parameters number of trainable parameters of the network
 * @param epochs number of completed epochs
 * @param lastIteration last iteration, counted from 1 over all epochs
 * @param trainLoss mean cross-entropy over the last epoch
 * @param validationAccuracy validation accuracy of the model, 0 to 1; null without a validation
 *     split
 * @param testAccuracy share of correctly classified test items, 0 to 1
 * @param testLoss mean cross-entropy over the test split
 * @param confusion number of test items as [actual class][predicted class]; empty in lists of runs
 * @param imagesPerSecond trained items per second of training time
 * @param seconds duration of each phase
 * @param workers each change of the number of workers that learned the run together; null if it was
 *     always one
 * @param bestEpoch the epoch after which the network became the model, because it had the best
 *     validation accuracy; null if the model is simply the last network
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunResult(
    String modelId,
    long modelBytes,
    long parameters,
    int epochs,
    long lastIteration,
    double trainLoss,
    @Nullable Double validationAccuracy,
    double testAccuracy,
    double testLoss,
    List<List<Integer>> confusion,
    double imagesPerSecond,
    PhaseTimes seconds,
    @Nullable List<WorkerCountChange> workers,
    @Nullable Integer bestEpoch) {
  public RunResult {
    confusion = confusion.stream().map(List::copyOf).toList();
    workers = workers == null ? null : List.copyOf(workers);
  }

  /** The result of a run with one worker. */
  public RunResult(
      String modelId,
      long modelBytes,
      long parameters,
      int epochs,
      long lastIteration,
      double trainLoss,
      @Nullable Double validationAccuracy,
      double testAccuracy,
      double testLoss,
      List<List<Integer>> confusion,
      double imagesPerSecond,
      PhaseTimes seconds) {
    this(
        modelId,
        modelBytes,
        parameters,
        epochs,
        lastIteration,
        trainLoss,
        validationAccuracy,
        testAccuracy,
        testLoss,
        confusion,
        imagesPerSecond,
        seconds,
        null);
  }

  /** The result of a run whose last network is the model. */
  public RunResult(
      String modelId,
      long modelBytes,
      long parameters,
      int epochs,
      long lastIteration,
      double trainLoss,
      @Nullable Double validationAccuracy,
      double testAccuracy,
      double testLoss,
      List<List<Integer>> confusion,
      double imagesPerSecond,
      PhaseTimes seconds,
      @Nullable List<WorkerCountChange> workers) {
    this(
        modelId,
        modelBytes,
        parameters,
        epochs,
        lastIteration,
        trainLoss,
        validationAccuracy,
        testAccuracy,
        testLoss,
        confusion,
        imagesPerSecond,
        seconds,
        workers,
        null);
  }

  /** Whether the model is not the last network, from which a run can continue, too. */
  public boolean hasOtherLastNetwork() {
    return bestEpoch != null && bestEpoch < epochs;
  }

  /** A copy without the confusion matrix, which is large if there are many classes. */
  public RunResult withoutConfusion() {
    return new RunResult(
        modelId,
        modelBytes,
        parameters,
        epochs,
        lastIteration,
        trainLoss,
        validationAccuracy,
        testAccuracy,
        testLoss,
        List.of(),
        imagesPerSecond,
        seconds,
        workers,
        bestEpoch);
  }

  public @Nullable Score validationScore() {
    return Score.ofAccuracy(validationAccuracy);
  }

  public Score testScore() {
    return ScoreMetric.ACCURACY.of(testAccuracy);
  }
}
