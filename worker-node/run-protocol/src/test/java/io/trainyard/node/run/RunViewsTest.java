package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunProgress.Phase;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.node.testing.SampleRecords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunViewsTest {
  private final RunScenario scenario = new RunScenario();

  @Test
  void saysHowManyWorkersTrainARun() {
    assertThat(view(Phase.TRAINING, RunWorkers.unlimited(3, 0.1, List.of())).workers())
        .isEqualTo(3);
    assertThat(view(Phase.TRAINING, null).workers()).isEqualTo(1);
    assertThat(view(Phase.LOADING, null).workers()).isNull();
  }

  @Test
  void omitsTheNumberWhileTheRunDoesNotTrain() {
    assertThat(new String(Json.bytes(view(Phase.LOADING, null)), StandardCharsets.UTF_8))
        .contains("\"progress\"")
        .doesNotContain("\"workers\"");
  }

  @Test
  void givesOnlyTheWorkerLimitThatTheWorkerReports() {
    CodedReason streamed = CodedReason.of(ReasonCode.ONE_WORKER_STREAMED);
    Owner owner = scenario.worker("worker-1");
    scenario
        .then(Submitted.of("a", forWorkers(4), "hash"))
        .opened("a", 1)
        .then(new Claimed("a", 1, owner))
        .then(new Started("a", 1, owner, 0, RunScenario.START, RunScenario.START));
    RunProgress progress =
        new RunProgress(
            "a", 1, Phase.TRAINING, 1, 2, 10, 20, null, null, null, streamed, null, null, null);
    assertThat(RunViews.of(scenario.run("a"), progress, null).training().workerLimit())
        .isEqualTo(streamed);

    scenario.then(new Succeeded("a", 1, owner, RunScenario.result()));
    assertThat(RunViews.of(scenario.run("a"), null, null).training().workerLimit()).isNull();
  }

  @Test
  void aListHasTheEstimateOfAnOlderRunButNeitherItsMatrixNorFindings() {
    Owner owner = scenario.worker("worker-1");
    RunResult older =
        SampleRecords.runResult(
            "model",
            1,
            1,
            1,
            10,
            0.1,
            0.9,
            0.8,
            0.2,
            List.of(List.of(5, 1), List.of(1, 3)),
            1000,
            new PhaseTimes(0, 1, 0, 0, 0));
    Assessment found =
        Assessment.of(older, List.of())
            .withFindings(List.of(FindingCode.NO_BETTER_THAN_GUESSING.with(Remedy.inspect(), 10)));
    scenario.running("a", owner).then(new Succeeded("a", 1, owner, older));
    scenario.running("b", owner).then(new Succeeded("b", 1, owner, older.withAssessment(found)));

    for (String run : List.of("a", "b")) {
      assertThat(
              Json.text(RunViews.of(scenario.run(run), null, null, null, RunViews.Detail.SUMMARY)))
          .contains(
              "\"estimate\":{\"metric\":\"accuracy\",\"value\":0.8,",
              "\"baseline\":0.6,",
              "\"confusion\":[]")
          .doesNotContain("findings");
    }
    assertThat(Json.text(RunViews.of(scenario.run("b"), null, null))).contains("findings");
  }

  private static TrainingSpec forWorkers(int workers) {
    return TrainingSpec.of(
        ModelType.MLP,
        "mnist",
        Hyperparameters.defaultsOf(ModelType.MLP),
        null,
        List.of(),
        workers);
  }

  private RunView view(Phase phase, @Nullable RunWorkers workers) {
    Owner owner = scenario.worker("worker-1");
    Run run = scenario.running("a" + owner.incarnation(), owner).run("a" + owner.incarnation());
    RunProgress progress =
        SampleRecords.runProgress(run.id(), 1, phase, 1, 2, 10, 20, null, null, workers);
    return RunViews.of(run, progress, null);
  }
}
