package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code trainyard.init} with Kafka and Cassandra. The client's own tests are embedded. */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class PythonScriptIT {

  private final TestCluster cluster = TestCluster.sharedCluster();

  @Test
  void pointsSettingsAndFilesArrive() {
    String python = RealWeights.python("client-python", "worker-node/client-python");
    Path client = Path.of("../../worker-node/client-python").toAbsolutePath();
    String test = "tests/test_scripts.py::test_points_settings_and_files_arrive";

    ShellCommand.Result result =
        ShellCommand.run(
            client,
            Map.of(
                "TRAINYARD_HOME", cluster.home().toString(),
                "PYTHONPATH", client.resolve("src").toString()),
            List.of(python, "-m", "pytest", "-p", "no:cacheprovider", "--running", test));

    assertThat(result.out()).as(result.err()).contains("1 passed");
  }
}
