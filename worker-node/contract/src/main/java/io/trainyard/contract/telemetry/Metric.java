package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptData;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One measured point of a run. Run id, attempt and sequence together identify it. The sequence
 * counts metrics from 1 within an attempt.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Metric.Iteration.class, name = "iteration"),
  @JsonSubTypes.Type(value = Metric.Epoch.class, name = "epoch"),
})
public sealed interface Metric {
  String runId();

  int attempt();

  long sequence();

  String workerId();

  /** The last completed iteration, counted from 1 over all epochs. */
  long iteration();

  /** The epoch, from 1. */
  int epoch();

  Instant at();

  /** Returns a copy that belongs to another run. */
  Metric ofRun(String other);

  /**
   * A point of the loss curve.
   *
   * @param totalIterations number of iterations of the whole run
   * @param loss mean cross-entropy of the items since the previous point; in the data of older
   *     versions, of the last batch
   * @param imagesPerSecond trained items per second since the previous point
   * @param workers number of workers that train the run together; null if it is one
   * @param accuracy fraction of the items of recent batches that the network classified correctly
   *     before it trained on them; null in the data of older versions
   * @param load what the worker uses; null in the data of older versions
   * @param contributions what each of several workers contributes; null except about once a second
   * @param learningRate the rate of the last step, after its schedule; null in the data of older
   *     versions
   * @param network the statistics of the layers; null except at a few points of a run
   * @param findings what keeps the network from learning; null if the earlier findings still hold,
   *     and empty if there are none. A point with statistics may repeat them
   * @param script one batch of a user's script; the loss is then the mean of its training loss, or
   *     the previous one
   */
  record Iteration(
      String runId,
      int attempt,
      long sequence,
      String workerId,
      int epoch,
      int epochs,
      long iteration,
      long totalIterations,
      double loss,
      double imagesPerSecond,
      Instant at,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer workers,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double accuracy,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WorkerLoad load,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RunWorkers contributions,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double learningRate,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NetworkSample network,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Finding> findings,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ScriptData script)
      implements Metric {

    public Iteration {
      findings = findings == null ? null : List.copyOf(findings);
    }

    public @Nullable Score trainingScore() {
      return Score.ofAccuracy(accuracy);
    }

    @Override
    public Metric ofRun(String other) {
      return new Iteration(
          other,
          attempt,
          sequence,
          workerId,
          epoch,
          epochs,
          iteration,
          totalIterations,
          loss,
          imagesPerSecond,
          at,
          workers,
          accuracy,
          load,
          contributions,
          learningRate,
          network,
          findings,
          script);
    }
  }

  /**
   * What the process of a worker uses.
   *
   * @param processors share of all processors of its computer, 0 to 1
   * @param memoryBytes main memory
   */
  record WorkerLoad(double processors, long memoryBytes) {}

  /**
   * The results of an epoch.
   *
   * @param trainLoss mean loss over the epoch's batches
   * @param validationLoss loss over the validation split; null without such a split
   * @param validationAccuracy accuracy over the validation split; null without such a split
   * @param seconds training time of the epoch, without validation
   * @param validationError mean absolute error on the validation split; null unless the label is a
   *     number
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Epoch(
      String runId,
      int attempt,
      long sequence,
      String workerId,
      int epoch,
      int epochs,
      long iteration,
      double trainLoss,
      @Nullable Double validationLoss,
      @Nullable Double validationAccuracy,
      double seconds,
      double imagesPerSecond,
      Instant at,
      @Nullable Double validationError)
      implements Metric {

    public @Nullable Score validationScore() {
      return Score.of(validationAccuracy, validationError);
    }

    @Override
    public Metric ofRun(String other) {
      return new Epoch(
          other,
          attempt,
          sequence,
          workerId,
          epoch,
          epochs,
          iteration,
          trainLoss,
          validationLoss,
          validationAccuracy,
          seconds,
          imagesPerSecond,
          at,
          validationError);
    }
  }
}
