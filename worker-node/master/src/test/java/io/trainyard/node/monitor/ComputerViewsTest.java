package io.trainyard.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.testing.SampleRecords;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ComputerViewsTest {
  @Test
  void anIdleComputerHasTheReasonThatTheOwnerOfTheRunGives() {
    RunScenario scenario = new RunScenario();
    scenario.running("a", scenario.worker("desk"));
    List<ComputerWork> work = List.of(new ComputerWork("pc1", 0, null, 1.6, "SLOW_LINK", null));
    RunWorkers alone = new RunWorkers(1, 0, List.of(), null, work);
    RunProgress run =
        SampleRecords.runProgress(
            "a", 1, RunProgress.Phase.TRAINING, 1, 2, 3, 40, null, null, alone);
    List<WorkerView> workers =
        List.of(worker("desk", run), worker("pc1", null), worker("pc2", null));

    assertThat(new ComputerViews(Optional.empty(), workers, scenario.registry()).list().computers())
        .extracting(ComputerView::name, ComputerView::idleReason)
        .containsExactly(tuple("desk", null), tuple("pc1", "SLOW_LINK"), tuple("pc2", "NO_GAIN"));
  }

  private static WorkerView worker(String name, @Nullable RunProgress run) {
    return new WorkerView(
        "UP",
        name,
        "a",
        "cpu",
        1,
        run == null ? 1 : 0,
        List.of(),
        null,
        run,
        null,
        new Computer(name, 2, 1, null, null, null, null, null));
  }
}
