package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.training.EngineTrainingBackend;
import io.trainyard.node.worker.training.RecordingSessionListener;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs that are steered before their first checkpoint, in the real engine. */
@Tag("long")
class SteeringReplayIT {
  private static final int STEERED_BEFORE_STEP = 12;
  private static final double RATE = 0.02;

  @TempDir static Path folder;

  @Test
  void theNextAttemptAppliesTheSteeringAtTheSameIterationWithoutACheckpoint() throws Exception {
    onWorker(SteeringReplayIT::replaysSteering);
  }

  @Test
  void aRunThatIsSteeredToAHugeRateFailsAndCanBeContinuedFromItsBestNetwork() throws Exception {
    onWorker(SteeringReplayIT::continuesAfterDivergence);
  }

  private static void replaysSteering(
      EngineTrainingBackend.TrainingResources resources, String dataset) throws Exception {
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("worker-1");
    scenario.submitted("a").opened("a", 1).then(new Claimed("a", 1, owner));
    scenario.then(new Started("a", 1, owner, 0, RunScenario.START, RunScenario.START));
    AttemptSpec first = attemptSpec(scenario, 1, dataset);
    scenario.then(new SteerRequested("a", SteerKey.LEARNING_RATE, RATE));
    Steering request = scenario.run("a").steering().requests().get(0);

    RecordingSessionListener steered = train(first, resources, request);
    scenario.then(new SteerApplied("a", 1, owner, request.request(), steered.appliedAfter));
    scenario.then(new AttemptLost("a", 1, owner, "was killed"));
    scenario.opened("a", 2).then(new Claimed("a", 2, owner));
    AttemptSpec second = attemptSpec(scenario, 2, dataset);
    RecordingSessionListener again = train(second, resources, null);
    RecordingSessionListener unsteered = train(first, resources, null);

    assertThat(steered.appliedAfter).isPositive();
    assertThat(second.checkpoints()).isEmpty();
    assertThat(again.resumedFrom).isZero();
    assertThat(again.model()).isEqualTo(steered.model());
    assertThat(again.model()).isNotEqualTo(unsteered.model());
  }

  private static void continuesAfterDivergence(
      EngineTrainingBackend.TrainingResources resources, String dataset) throws Exception {
    RunScenario scenario = new RunScenario();
    scenario.running("a", scenario.worker("worker-1"));
    scenario.then(new SteerRequested("a", SteerKey.LEARNING_RATE, 10));
    TrainingSpec spec =
        TrainingSpec.of(
            ModelType.MLP, "mnist", Hyperparameters.of(2, 16, 0.001, 5), null, List.of(), 1);

    RecordingSessionListener diverged =
        train(
            new AttemptSpec(
                "a",
                1,
                spec,
                dataset,
                List.of(),
                null,
                List.of(),
                null,
                null,
                null,
                FailedSettings.NONE),
            resources,
            scenario.run("a").steering().requests().get(0));
    Checkpoint kept = diverged.saved.get(diverged.saved.size() - 1);
    RecordingSessionListener continued =
        train(
            new AttemptSpec(
                "b",
                1,
                spec,
                dataset,
                List.of(),
                kept,
                List.of(),
                null,
                null,
                null,
                FailedSettings.NONE),
            resources,
            null);

    RunError error = ((SessionOutcome.PermanentFailure) diverged.outcome.get()).error();
    assertThat(error.code()).isEqualTo("DIVERGED");
    assertThat(error.message()).contains("of iteration " + diverged.appliedAfter + ", is kept");
    assertThat(kept.epoch()).isEqualTo(1);
    assertThat(continued.resumedFrom).isEqualTo(kept.iteration());
    assertThat(((SessionOutcome.Finished) continued.outcome.get()).result().testScore().value())
        .isGreaterThan(0.8);
  }

  private interface WorkerTest {
    void run(EngineTrainingBackend.TrainingResources resources, String dataset) throws Exception;
  }

  private void onWorker(WorkerTest test) throws Exception {
    RealWorker.run(
        folder,
        (resources, datasets) ->
            test.run(resources, datasets.storeMnist(MnistSourceChoice.SYNTHETIC).id()));
  }

  private static AttemptSpec attemptSpec(RunScenario scenario, int attempt, String dataset) {
    return AttemptSpec.of(
        new Task(
            "a",
            attempt,
            RunScenario.spec(),
            dataset,
            scenario.registry().offset(),
            null,
            null,
            null),
        scenario.run("a"),
        FailedSettings.NONE);
  }

  /** Trains to the end. If {@code toRequest} is given, requests it between two iterations. */
  private static RecordingSessionListener train(
      AttemptSpec attemptSpec,
      EngineTrainingBackend.TrainingResources resources,
      @Nullable Steering toRequest)
      throws Exception {
    AtomicInteger steps = new AtomicInteger();
    return RecordingSessionListener.train(
        attemptSpec,
        resources,
        session -> {
          if (toRequest != null && steps.incrementAndGet() == STEERED_BEFORE_STEP) {
            session.steer(List.of(toRequest));
          }
        });
  }
}
