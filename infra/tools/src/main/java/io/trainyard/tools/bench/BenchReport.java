package io.trainyard.tools.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code bench --json}.
 *
 * @param store null if the dataset is not built in
 * @param metricDelivery null if no live metric arrived
 * @param twoWorkers null if not measured; {@code twoWorkersNote} then gives the reason
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BenchReport(
    Machine machine,
    Cluster cluster,
    String dataset,
    boolean quick,
    @Nullable Store store,
    ChunkReadTimes chunkReads,
    Start submitToRunning,
    @Nullable Delivery metricDelivery,
    List<Training> trainings,
    @Nullable Parallel twoWorkers,
    @Nullable String twoWorkersNote) {
  BenchReport {
    trainings = List.copyOf(trainings);
  }

  /**
   * The measured cluster.
   *
   * @param busy other queued or running runs at the start of the bench
   */
  record Cluster(String version, int workers, int slots, int busy) {}

  /**
   * Time that the client waited for each of two calls that store the built-in dataset.
   *
   * @param status {@code stored}, or {@code present} if it was stored before the bench
   */
  record Store(String status, boolean synthetic, double firstSeconds, double secondSeconds) {}

  /** Time from just before the submission until the client receives the state RUNNING. */
  record Start(int runs, double medianMillis, double leastMillis, double mostMillis) {
    static Start of(SampleStatistics millis) {
      return new Start(millis.count(), millis.median(), millis.min(), millis.max());
    }
  }

  /** Time from the measurement of a metric on the worker until the client receives it. */
  record Delivery(int points, double medianMillis, double p99Millis) {
    static Delivery of(SampleStatistics millis) {
      return new Delivery(millis.count(), millis.median(), millis.percentile(0.99));
    }
  }

  /**
   * One run with the default hyperparameters.
   *
   * @param validationAccuracy after each epoch, 0 to 1
   * @param checkpoints saved during the run with the default policy
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Training(
      ModelType model,
      String runId,
      @Nullable String worker,
      int epochs,
      double imagesPerSecond,
      List<Double> validationAccuracy,
      double testAccuracy,
      PhaseTimes seconds,
      CheckpointCost checkpoints) {
    Training {
      validationAccuracy = List.copyOf(validationAccuracy);
    }
  }

  /** Speed of two runs at the same time compared with one, in items per second of training. */
  record Parallel(
      ModelType model, double oneImagesPerSecond, double twoImagesPerSecond, double ratio) {
    static Parallel of(ModelType model, double one, double two) {
      return new Parallel(model, one, two, two / one);
    }
  }
}
