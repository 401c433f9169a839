package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BenchCommandTest {
  private final CommandTestCluster cluster = new CommandTestCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void rejectsAnUnknownModelBeforeItStartsTheCluster() {
    assertThat(cluster.run("bench", "--models", "mlp,tree")).isEqualTo(2);

    assertThat(cluster.err()).contains("\"tree\" is no model type");
    assertThat(cluster.out()).doesNotContain("Starting");
  }

  @Test
  void printsOnlyTheReportToStandardOutputWithJson() {
    cluster.refusing("/", ErrorCode.UNAUTHORIZED, "No.");

    assertThat(cluster.run("bench", "--json")).isEqualTo(1);

    assertThat(cluster.err()).contains("Starting the default local cluster", "No.");
    assertThat(cluster.out()).isEmpty();
  }

  @Test
  void comparesWithPyTorchOnMnistOnly() {
    assertThat(cluster.run("bench", "--peer", "--dataset", "flowers")).isEqualTo(2);
    assertThat(cluster.run("bench", "--peer", "--charts")).isEqualTo(2);

    assertThat(cluster.err()).contains("allows no --dataset", "choose one");
    assertThat(cluster.out()).doesNotContain("Starting");
  }
}
