package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.run.RunScenario;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunToHelpTest {
  private final RunScenario scenario = new RunScenario();

  @SuppressWarnings("NullAway.Init")
  private Owner first;

  @SuppressWarnings("NullAway.Init")
  private Owner second;

  @BeforeEach
  void startWorkers() {
    first = scenario.worker("worker-1");
    second = scenario.worker("worker-2");
    scenario.worker("worker-3");
    scenario.worker("worker-4");
  }

  private Optional<String> choose(String worker) {
    return RunToHelp.choose(scenario.registry(), worker, other -> false, Optional.empty())
        .map(RunToHelp::runId);
  }

  @Test
  void helpsAnotherWorkersRun() {
    assertThat(choose("worker-3")).isEmpty();

    scenario.running("a", first);

    assertThat(choose("worker-3")).contains("a");
    assertThat(choose("worker-1")).isEmpty();
  }

  @Test
  void leavesARunOnItsOwnCoresToTheThreads() {
    scenario.running("a", first);
    assertThat(chooseBeside("worker-1")).isEmpty();

    scenario.running("b", second);
    assertThat(chooseBeside("worker-1")).as("the cores are taken").isEmpty();
    assertThat(chooseBeside("worker-4")).isPresent();
  }

  @Test
  void helpsARunOnItsOwnCoresThatAsksForWorkers() {
    TrainingSpec usual = RunScenario.spec();
    TrainingSpec two =
        TrainingSpec.of(
            usual.model(), usual.dataset(), usual.hyperparameters(), null, usual.tags(), 2);
    scenario
        .then(Submitted.of("b", two, "hash"))
        .then(new AttemptOpened("b", 1, "worker-2", "dataset", null))
        .then(new Claimed("b", 1, second));

    assertThat(chooseBeside("worker-2")).contains("b");
  }

  private Optional<String> chooseBeside(String neighbour) {
    return RunToHelp.choose(scenario.registry(), "worker-3", neighbour::equals, Optional.empty())
        .map(RunToHelp::runId);
  }

  @Test
  void freeWorkersSpreadOverTheRuns() {
    scenario.running("a", first).running("b", second);

    assertThat(choose("worker-3")).contains("a");
    assertThat(choose("worker-4")).contains("b");
  }

  @Test
  void staysWithItsRun() {
    scenario.running("b", second);
    Optional<RunToHelp> current =
        RunToHelp.choose(scenario.registry(), "worker-4", other -> false, Optional.empty());
    scenario.running("a", first);

    assertThat(RunToHelp.choose(scenario.registry(), "worker-4", other -> false, current))
        .isEqualTo(current);
  }

  @Test
  void leavesRunsThatPauseOrWantOneWorker() {
    scenario.running("a", first).then(new PauseRequested("a", null));
    TrainingSpec usual = RunScenario.spec();
    TrainingSpec alone =
        TrainingSpec.of(
            usual.model(), usual.dataset(), usual.hyperparameters(), null, usual.tags(), 1);
    scenario
        .then(Submitted.of("b", alone, "hash"))
        .then(new AttemptOpened("b", 1, "worker-2", "dataset", null))
        .then(new Claimed("b", 1, second));

    assertThat(choose("worker-3")).isEmpty();
  }
}
