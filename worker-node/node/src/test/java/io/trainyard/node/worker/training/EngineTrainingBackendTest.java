package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.runtime.NativeReport;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.worker.RealWorker;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineTrainingBackendTest {
  @Test
  void offersNoHelpThroughAnExchangeThatReachesNobody(@TempDir Path folder) throws Exception {
    NativeReport engine = new NativeReport(1, "OpenBLAS", "any", false, List.of());
    RunToHelp run = new RunToHelp("run", 1, RunScenario.spec(), "dataset");
    AtomicBoolean asked = new AtomicBoolean();

    RealWorker.run(
        folder,
        (resources, datasets) -> {
          try (var backend = new EngineTrainingBackend(resources, engine, worker -> true)) {
            backend.help(current -> {
              asked.set(true);
              return Optional.of(run);
            });
          }
        });

    assertThat(asked).isFalse();
  }
}
