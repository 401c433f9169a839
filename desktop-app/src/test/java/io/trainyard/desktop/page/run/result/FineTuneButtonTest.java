package io.trainyard.desktop.page.run.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FineTuneButtonTest {
  private final FakeWindow window = new FakeWindow();
  private final List<Remedy> applied = new ArrayList<>();

  @Test
  void offersItsTimeOnlyForAFrozenEncoderThatCanLearn(@TempDir Path folder) throws Exception {
    WindowThread.start();
    try (TestMaster master = new TestMaster()) {
      master.on(
          "/api/v1/datasets/id/defaults",
          SampleOptions.defaults(
              "id",
              List.of(),
              SampleOptions.longTraining(),
              new ExpectedTimes(1, Map.of(), Map.of("minilm", 240L), null),
              List.of()));
      WindowThread.get(() -> {
        FineTuneButton button =
            new FineTuneButton(
                window.context(new FakeConnection(master.client()), folder), applied::add);
        assertThat(offers(button, Map.of("encoder", "minilm"))).isTrue();
        assertThat(button.node().getText()).startsWith("Fine-tune (").contains("4");
        button.node().fire();
        assertThat(offers(button, Map.of("encoder", "minilm", "fineTune", true))).isFalse();
        assertThat(offers(button, Map.of("encoder", "resnet18"))).isFalse();
        return button;
      });
    }
    assertThat(applied.get(0).trainRequest().orElseThrow().additional())
        .isEqualTo(Map.of("encoder", "minilm", "fineTune", true));
  }

  private boolean offers(FineTuneButton button, Map<String, Object> settings) {
    button.show(
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            run ->
                run.put("datasetId", "id")
                    .putPOJO("hyperparameters", new Hyperparameters(1, 8, 0.01, 1, settings))));
    window.tasks().doAll();
    return button.node().isVisible();
  }
}
