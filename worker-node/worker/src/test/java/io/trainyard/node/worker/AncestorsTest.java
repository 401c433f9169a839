package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.node.run.RunScenario;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AncestorsTest {
  private static final Hyperparameters USUAL = RunScenario.spec().training().hyperparameters();

  private final RunScenario scenario = new RunScenario();
  private final Owner owner = scenario.worker("worker-1");

  @Test
  void aRateThatDivergedStaysOutOfReachForLaterGenerationsWithTheSameOptimizer() {
    start("first", null, USUAL.withLearningRate(0.001));
    scenario.then(new Failed("first", 1, owner, RunError.of("DIVERGED", "the loss is NaN"), 6));
    start("second", "first", USUAL.withLearningRate(0.0001));
    scenario.then(new Failed("second", 1, owner, RunError.of("OUT_OF_MEMORY", "why"), 6));
    submit("third", "second", USUAL);
    submit("sgd", "second", USUAL.with(HyperparameterCatalog.OPTIMIZER, "sgd"));

    assertThat(failuresOf("third").safeRate(0.001, 10)).isEqualTo(0.0001);
    assertThat(failuresOf("sgd").failures()).isEmpty();
    assertThat(failuresOf("first").failures()).isEmpty();
  }

  @Test
  void aCauseInAResultIsAFailureButBeingTooShortIsNot() {
    Remedy larger = Remedy.cloneWith(Map.of("batchSize", 32));
    RunResult result = RunScenario.result();
    Assessment found =
        Assessment.of(result, List.of())
            .withFindings(
                List.of(
                    FindingCode.BATCH_TOO_SMALL.with(larger, 1),
                    FindingCode.TOO_FEW_ITERATIONS.with(Remedy.moreEpochs(9), 1, 6)));
    start("first", null, USUAL);
    scenario.then(new Succeeded("first", 1, owner, result.withAssessment(found)));
    submit("second", "first", USUAL);

    assertThat(failuresOf("second").failures())
        .containsExactly(new FailedSettings.Failure(USUAL, "BATCH_TOO_SMALL", larger));
  }

  private FailedSettings failuresOf(String run) {
    return new Ancestors(scenario.registry()).failuresOf(scenario.run(run));
  }

  private void start(String run, @Nullable String parent, Hyperparameters settings) {
    submit(run, parent, settings);
    scenario.opened(run, 1).claimed(run, owner);
  }

  private void submit(String run, @Nullable String parent, Hyperparameters settings) {
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "mnist", settings, null, List.of());
    Lineage lineage = parent == null ? null : new Lineage(parent, Lineage.Kind.CLONE);
    scenario.then(new Submitted(run, spec, "hash", lineage, null, null, null, null));
  }
}
