package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import org.jspecify.annotations.Nullable;

/**
 * The progress of an attempt, from its worker's latest heartbeat.
 *
 * @param iteration completed iterations, of {@code totalIterations}
 * @param loss loss of a recent batch
 * @param imagesPerSecond training speed over recent iterations
 * @param workers those that train the run together; null if one does, and none waits or is unused
 * @param workerLimit why one worker trains the run although more were requested, else null
 * @param encoding set while the dataset is encoded, which is a part of the phase LOADING
 * @param validationError mean absolute error on the validation split; null unless the label is a
 *     number
 * @param threads how many its worker may use just now
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunProgress(
    String runId,
    int attempt,
    Phase phase,
    int epoch,
    int epochs,
    long iteration,
    long totalIterations,
    @Nullable Double loss,
    @Nullable Double imagesPerSecond,
    @Nullable RunWorkers workers,
    @Nullable CodedReason workerLimit,
    @Nullable EncodingProgress encoding,
    @Nullable Double validationError,
    @Nullable Integer threads) {

  /** The progress of a run with one worker. */
  public static RunProgress ofOneWorker(
      String runId,
      int attempt,
      Phase phase,
      int epoch,
      int epochs,
      long iteration,
      long totalIterations,
      @Nullable Double loss,
      @Nullable Double imagesPerSecond) {
    return new RunProgress(
        runId,
        attempt,
        phase,
        epoch,
        epochs,
        iteration,
        totalIterations,
        loss,
        imagesPerSecond,
        null,
        null,
        null,
        null,
        null);
  }

  /** The same progress while the dataset is encoded. */
  public RunProgress withEncoding(EncodingProgress encoded) {
    return with(encoded, threads);
  }

  public RunProgress withThreads(int count) {
    return with(encoding, count);
  }

  private RunProgress with(@Nullable EncodingProgress encoded, @Nullable Integer count) {
    return new RunProgress(
        runId,
        attempt,
        phase,
        epoch,
        epochs,
        iteration,
        totalIterations,
        loss,
        imagesPerSecond,
        workers,
        workerLimit,
        encoded,
        validationError,
        count);
  }

  public enum Phase {
    LOADING,
    TRAINING,
    VALIDATING,
    TESTING,
    SAVING
  }
}
