package io.trainyard.node.testing;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.telemetry.Metric;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Large records for tests, without the optional components that few tests need. */
public final class SampleRecords {
  private SampleRecords() {}

  /** The result of a run with one worker. */
  public static RunResult runResult(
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
        confusion,
        imagesPerSecond,
        seconds,
        null,
        null,
        null,
        null,
        null,
        List.of(),
        null,
        List.of());
  }

  /** Creates a manifest without groups and origins. */
  public static DatasetManifest datasetManifest(
      String kind,
      List<Integer> itemShape,
      int classes,
      List<String> labels,
      boolean synthetic,
      @Nullable NumberFormat numbers,
      @Nullable List<Feature> features,
      DatasetSplit training,
      DatasetSplit validation,
      DatasetSplit test,
      @Nullable Preparation preparation) {
    return new DatasetManifest(
        kind,
        itemShape,
        classes,
        labels,
        synthetic,
        numbers,
        features,
        training,
        validation,
        test,
        preparation,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Creates the view of a dataset with one name. */
  public static DatasetView datasetView(
      String id,
      String name,
      String source,
      boolean synthetic,
      Instant storedAt,
      List<Integer> itemShape,
      int classes,
      List<String> labels,
      long training,
      long validated,
      long testItems,
      int chunks,
      long rawBytes,
      long stored,
      int copies,
      List<String> warnings,
      @Nullable String kind,
      @Nullable List<Long> perClass) {
    return new DatasetView(
        id,
        name,
        source,
        synthetic,
        storedAt,
        itemShape,
        classes,
        labels,
        training,
        validated,
        testItems,
        chunks,
        rawBytes,
        stored,
        copies,
        warnings,
        Objects.requireNonNullElse(kind, DatasetManifest.IMAGE_CLASSIFICATION),
        Objects.requireNonNullElse(perClass, List.of()),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** A metric of a run with one worker. */
  public static Metric.Iteration iteration(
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
      Instant at) {
    return new Metric.Iteration(
        runId,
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
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** The progress of a run with as many workers as requested. */
  public static RunProgress runProgress(
      String runId,
      int attempt,
      RunProgress.Phase phase,
      int epoch,
      int epochs,
      long iteration,
      long totalIterations,
      @Nullable Double loss,
      @Nullable Double imagesPerSecond,
      @Nullable RunWorkers workers) {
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
        null,
        null,
        null,
        null);
  }
}
