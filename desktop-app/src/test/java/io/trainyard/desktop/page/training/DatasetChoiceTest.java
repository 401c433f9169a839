package io.trainyard.desktop.page.training;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetChoiceTest {
  @Test
  void anEarlierVersionGetsItsOwnDefaults(@TempDir Path folder) throws Exception {
    WindowThread.start();
    FakeWindow window = new FakeWindow();
    try (TestMaster master = new TestMaster()) {
      master
          .on(
              "/api/v1/datasets",
              Map.of("datasets", List.of(), "earlierVersions", Map.of("v1", "own@1")))
          .on(
              "/api/v1/datasets/own",
              ((ObjectNode) SampleOptions.stored("own", 1)).put("id", "v1"));

      WindowThread.get(
          () -> {
            NewTrainingPage page =
                new NewTrainingPage(window.context(new FakeConnection(master.client()), folder));
            page.trainOn("own@1");
            page.onShown();
            window.tasks().doAll();
            return page;
          });

      assertThat(master.requests()).contains("GET /api/v1/datasets/v1/defaults");
    }
  }
}
