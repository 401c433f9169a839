package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of an attempt, from its worker's latest heartbeat.
 *
 * @param iteration completed iterations, of {@code totalIterations}
 * @param loss loss of a recent batch
 * @param imagesPerSecond training speed over recent iterations
 * @param workers the workers that train the run together; null if it is only one, unless a limit
 *     says what others wait for
 * @param workerLimit why one worker trains the run although more were requested, else null
 * @param encoding set while the dataset is encoded, which is a part of the phase LOADING
 * @param validationError mean absolute error on the validation split; null unless the label is a
 *     number
 * @param threads how many its worker may use just now; null from workers of earlier versions
 * @param computers what each has done so far, the run's own first; empty if no other has offered
 *     its help, and before 0.7.0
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
    @Nullable Integer threads,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ComputerWork> computers) {

  public RunProgress {
    computers = computers == null ? List.of() : List.copyOf(computers);
  }

  /** The progress of a run on one computer. */
  public RunProgress(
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
    this(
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
        encoding,
        validationError,
        threads,
        List.of());
  }

  /** The progress of a run whose worker does not name its threads. */
  public RunProgress(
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
      @Nullable Double validationError) {
    this(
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
        encoding,
        validationError,
        null);
  }

  /** The progress of a run that is not encoding its dataset. */
  public RunProgress(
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
      @Nullable CodedReason workerLimit) {
    this(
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
        null,
        null);
  }

  /** The progress of a run with as many workers as requested. */
  public RunProgress(
      String runId,
      int attempt,
      Phase phase,
      int epoch,
      int epochs,
      long iteration,
      long totalIterations,
      @Nullable Double loss,
      @Nullable Double imagesPerSecond,
      @Nullable RunWorkers workers) {
    this(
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
        null);
  }

  /** The progress of a run with one worker. */
  public RunProgress(
      String runId,
      int attempt,
      Phase phase,
      int epoch,
      int epochs,
      long iteration,
      long totalIterations,
      @Nullable Double loss,
      @Nullable Double imagesPerSecond) {
    this(
        runId,
        attempt,
        phase,
        epoch,
        epochs,
        iteration,
        totalIterations,
        loss,
        imagesPerSecond,
        null);
  }

  /** The same progress while the dataset is encoded. */
  public RunProgress withEncoding(EncodingProgress encoded) {
    return with(encoded, threads, computers);
  }

  public RunProgress withThreads(int count) {
    return with(encoding, count, computers);
  }

  public RunProgress withComputers(List<ComputerWork> work) {
    return with(encoding, threads, work);
  }

  private RunProgress with(
      @Nullable EncodingProgress encoded, @Nullable Integer count, List<ComputerWork> work) {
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
        count,
        work);
  }

  public enum Phase {
    LOADING,
    TRAINING,
    VALIDATING,
    TESTING,
    SAVING
  }
}
