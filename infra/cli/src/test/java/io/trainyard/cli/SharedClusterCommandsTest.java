package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedClusterCommandsTest {
  private static final RunView OF_THE_HOST = ExampleRuns.queued("r-1", "night");
  private final CommandTestCluster cluster = new CommandTestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void onePersonSeesNoColumnOfPeople() {
    cluster.on("/api/v1/runs", new RunList(List.of(OF_THE_HOST), 1));

    assertThat(cluster.run("runs", "--trials")).isZero();
    assertThat(cluster.out()).contains("night").doesNotContain("PERSON", "host");
  }

  @Test
  void theListNamesEveryoneOnceARunIsOfAPerson() throws IOException {
    cluster.on("/api/v1/runs", new RunList(List.of(ofAlice(), OF_THE_HOST), 2));

    assertThat(cluster.run("runs", "--trials")).isZero();
    assertThat(cluster.lines())
        .map(line -> line.replaceAll(".* ", ""))
        .containsExactly("PERSON", "alice", "host");
  }

  @Test
  void theMasterDecidesWhoseRunANameMeans() throws IOException {
    cluster.on("/api/v1/runs", new RunList(List.of(ofAlice(), OF_THE_HOST), 2));
    cluster.on("/api/v1/runs/night", OF_THE_HOST).on("/api/v1/runs/r-1/cancel", OF_THE_HOST);

    assertThat(cluster.run("cancel", "night")).as(cluster.err()).isZero();
    assertThat(cluster.out()).contains("r-1");
  }

  private static RunView ofAlice() throws IOException {
    ObjectNode run = Json.read(Json.bytes(ExampleRuns.queued("r-2", "night")), ObjectNode.class);
    return Json.read(Json.bytes(run.put("submittedBy", "alice")), RunView.class);
  }
}
