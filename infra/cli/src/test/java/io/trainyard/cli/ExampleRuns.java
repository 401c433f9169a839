package io.trainyard.cli;

import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TrainingWork;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Example runs in different states, as the REST API returns them. */
public final class ExampleRuns {
  public static final String MODEL_ID = "ab".repeat(32);

  private ExampleRuns() {}

  public static RunView queued(String id, @Nullable String name) {
    return run(id, name, RunState.QUEUED, "Waits for a free worker (2 busy).", null, null);
  }

  public static RunView waiting(String id, String reason) {
    return run(id, null, RunState.QUEUED, reason, null, null);
  }

  public static RunView succeeded(String id) {
    return run(id, null, RunState.SUCCEEDED, "Trained on worker-1.", result(), null);
  }

  /**
   * A run with two additional hyperparameters that learned 2 of its 20 epochs. The first one was
   * the best.
   */
  public static RunView stoppedEarly(String id) {
    RunView plain = succeeded(id);
    return bestAfterOneEpoch(
        plain, new Hyperparameters(20, 128, 0.001, 42, Map.of("dropout", 0.2, "patience", 1)));
  }

  private static RunView bestAfterOneEpoch(RunView run, Hyperparameters hyperparameters) {
    return new RunView(
        run.runId(),
        run.name(),
        run.state(),
        run.since(),
        run.reason(),
        run.tags(),
        run.notes(),
        run.archived(),
        run.priority(),
        run.parent(),
        run.attempt(),
        run.losses(),
        run.worker(),
        run.submittedAt(),
        run.startedAt(),
        run.endedAt(),
        run.error(),
        run.attempts(),
        run.origin(),
        null,
        null,
        null,
        /* project= */ null,
        Map.of(),
        new TrainingWork(
            run.training().model(),
            run.training().dataset(),
            run.datasetId(),
            hyperparameters,
            run.checkpoint(),
            run.steering(),
            run.progress(),
            withBestEpoch(result(), 1),
            null,
            null,
            null,
            null));
  }

  private static RunResult withBestEpoch(RunResult result, int epoch) {
    return new RunResult(
        result.modelId(),
        result.modelBytes(),
        result.parameters(),
        result.epochs(),
        result.lastIteration(),
        result.trainLoss(),
        result.validationAccuracy(),
        result.testAccuracy(),
        result.testLoss(),
        result.confusion(),
        result.imagesPerSecond(),
        result.seconds(),
        result.workers(),
        epoch,
        null,
        null,
        null,
        List.of(),
        null,
        List.of());
  }

  public static RunView failed(String id) {
    RunError error = RunError.of("DIVERGED", "The loss became infinite\u001b[2J at iteration 7.");
    return run(id, null, RunState.FAILED, error.message(), null, error);
  }

  /** A cancelled run with two attempts and three steering requests, one of them applied. */
  public static RunView storied(String id) {
    RunView plain = run(id, "night", RunState.CANCELLED, "was cancelled", null, null);
    Instant at = CommandTestCluster.NOW.minusSeconds(120);
    return new RunView(
        id,
        "night",
        plain.state(),
        plain.since(),
        plain.reason(),
        List.of("a", "b"),
        "first line\nsecond\u001b[2J",
        true,
        5,
        new Lineage("r-0", Lineage.Kind.CONTINUE),
        2,
        1,
        null,
        plain.submittedAt(),
        null,
        null,
        null,
        List.of(
            new AttemptView(
                1, "worker-1", "LOST", "was killed", at, at, at, 0L, 430L, null, null, null),
            new AttemptView(
                2, "worker-2", "CANCELLED", null, at, at, at, 430L, 600L, null, null, null)),
        null,
        null,
        null,
        null,
        /* project= */ null,
        Map.of(),
        new TrainingWork(
            plain.training().model(),
            plain.training().dataset(),
            null,
            plain.training().hyperparameters(),
            new Checkpoint("c".repeat(64), 2_702_336, 1, 430, 0.9779, null, null),
            List.of(
                new Steering(SteerKey.LEARNING_RATE, 0.0005, 7, at, 512L),
                new Steering(SteerKey.EPOCHS, 4, 8, at, null),
                new Steering(SteerKey.EPOCHS, 8, 9, at, null)),
            null,
            null,
            null,
            null,
            null,
            null));
  }

  private static RunView run(
      String id,
      @Nullable String name,
      RunState state,
      String reason,
      @Nullable RunResult result,
      @Nullable RunError error) {
    return new RunView(
        id,
        name,
        state,
        CommandTestCluster.NOW,
        reason,
        List.of(),
        null,
        false,
        0,
        null,
        state == RunState.QUEUED ? 0 : 1,
        0,
        null,
        CommandTestCluster.NOW.minusSeconds(180),
        null,
        null,
        error,
        List.of(),
        null,
        null,
        null,
        null,
        /* project= */ null,
        Map.of(),
        new TrainingWork(
            ModelType.CNN,
            "mnist",
            null,
            Hyperparameters.defaultsOf(ModelType.CNN),
            null,
            List.of(),
            null,
            result,
            result == null ? null : 1,
            null,
            null,
            null));
  }

  private static RunResult result() {
    return new RunResult(
        MODEL_ID,
        1_690_000,
        225_034,
        2,
        860,
        0.05,
        0.986,
        0.9871,
        0.0391,
        List.of(List.of(4000, 100), List.of(29, 5871)),
        3140.4,
        new PhaseTimes(1.2, 35, 2.1, 1, 0.2),
        null,
        null,
        null,
        null,
        null,
        List.of(),
        null,
        List.of());
  }
}
