package io.trainyard.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.SettingChange;
import io.trainyard.contract.telemetry.Metric;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The layers of a run, its live findings, and whether its change helped. */
class NetworkCommandsTest {
  private static final String RUN = "/api/v1/runs/r-1";
  private static final Finding TOO_LOW =
      new Finding(
          "LEARNING_RATE_TOO_LOW",
          List.of(),
          "The rate is too low.",
          Remedy.steer(Map.of("learningRate", 0.5)));

  private final CommandTestCluster cluster = new CommandTestCluster();
  private volatile RunView run = ExampleRuns.succeeded("r-1");

  @BeforeEach
  void serve() {
    cluster.on("/api/v1/runs", new RunList(List.of(run), 1));
    cluster.on(RUN, exchange -> CommandTestCluster.json(exchange, 200, run));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void showHasTheLayersWithTheirNewestStatistics() throws IOException {
    cluster.on(RUN + "/network", network());

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.lines())
        .endsWith(
            "Layers, measured at iteration 10:",
            "NAME    LAYER             OUTPUT  PARAMETERS  GRADIENT  UPDATE  SPREAD  DEAD",
            "        input            1x28x28",
            "conv1   conv 8 stride 2  8x14x14          80   1.2e-02  0.0031    0.41",
            "relu1   relu             8x14x14                                  0.25  13 %",
            "output  output                10      15,690   4.2e-03   0.018     1.3",
            "        total                         15,770");
    assertThat(cluster.out()).doesNotContain("Warning");
  }

  @Test
  void showAddsTheNetworkAndTheEffectToTheJsonOfTheRun() throws IOException {
    cluster.on(RUN + "/network", network()).on(RUN + "/changes", golden(Route.RUN_CHANGES));

    assertThat(cluster.run("show", "last", "--json")).isZero();

    ObjectNode shown = (ObjectNode) Json.tree(cluster.out().getBytes(StandardCharsets.UTF_8));
    assertThat(shown.remove("network").get("samples"))
        .isEqualTo(golden(Route.RUN_NETWORK).get("samples"));
    assertThat(shown.remove("effect").at("/improvement/outcome").asText()).isEqualTo("better");
    assertThat((Object) shown).isEqualTo(Json.tree(Json.bytes(run)));
  }

  @Test
  void showOffersOnlyACloneForTheFindingOfAFailedRun() throws IOException {
    run = ExampleRuns.failed("r-1");
    cluster.on(RUN + "/network", network());

    assertThat(cluster.runInTerminal(80, "show", "last")).isZero();

    assertThat(cluster.lines())
        .startsWith(
            "Warning: The rate is too low.",
            "    learningRate 0.001 -> 0.5",
            "    trainyard clone r-1 --set learningRate=0.5",
            "");
  }

  @Test
  void longValuesOfAChangeStandBelowEachOther() throws IOException {
    String deep = "dense 32, sigmoid, dense 32, sigmoid, dense 32, sigmoid";
    ObjectNode changes = golden(Route.RUN_CHANGES);
    changes
        .withObject("/effect")
        .putPOJO(
            "settings", List.of(new SettingChange("layers", deep, "dense 32, relu, dense 32")));
    cluster.on(RUN + "/changes", changes);

    assertThat(cluster.runInTerminal(80, "show", "last")).isZero();

    assertThat(cluster.lines())
        .containsSequence("    layers " + deep, "        -> dense 32, relu, dense 32");
  }

  @Test
  void showWorksWhileTheHistoryCannotBeRead() {
    cluster.refusing(RUN + "/network", ErrorCode.INTERNAL, "It is away.");

    assertThat(cluster.run("show", "last")).isZero();

    assertThat(cluster.err()).contains("Cannot load the layers: It is away.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"clone r-1", "logs r-1 --follow"})
  void aLiveFindingIsPrintedOnce(String command) {
    train();

    assertThat(cluster.run(command.split(" "))).as(cluster.err()).isZero();

    assertThat(cluster.lines())
        .containsOnlyOnce(
            "Warning: The rate is too low.", "    trainyard clone r-1 --set learningRate=0.5");
  }

  @Test
  void aCloneEndsWithWhatItChangedAndWhetherThatHelped() throws IOException {
    train();
    cluster.on(RUN + "/changes", golden(Route.RUN_CHANGES));

    assertThat(cluster.run("clone", "r-1")).isZero();

    assertThat(cluster.out())
        .containsPattern(
            "Changed since run r-0d5e8b17c2a94f63:\\R +learningRate 0.00002 (->|→) 0.001");
    assertThat(cluster.out()).contains("The change helped: 10 answers became right");
  }

  @Test
  void jsonLinesHaveFindingsButNoStatistics() throws IOException {
    train();
    cluster.on(RUN + "/changes", golden(Route.RUN_CHANGES));

    assertThat(cluster.run("clone", "r-1", "--json")).isZero();

    assertThat(cluster.out())
        .contains("LEARNING_RATE_TOO_LOW", "\"effect\":{")
        .doesNotContain("\"network\"");
  }

  private void train() {
    cluster.on(RUN + "/clone", ExampleRuns.queued("r-1", null));
    String end = "event: end\ndata: {\"runId\":\"r-1\",\"state\":\"SUCCEEDED\"}\n\n";
    cluster.on(
        "/logs/stream",
        exchange -> CommandTestCluster.events(exchange, warning(1) + warning(2) + end));
  }

  private static String warning(long at) {
    Metric point =
        new Metric.Iteration(
            "r-1",
            1,
            at,
            "w",
            1,
            9,
            at,
            99,
            1,
            1,
            Instant.EPOCH,
            null,
            null,
            null,
            null,
            0.001,
            new NetworkSample(at, List.of()),
            List.of(TOO_LOW),
            null);
    return "event: metric\ndata: " + Json.text(point) + "\n\n";
  }

  private static ObjectNode network() throws IOException {
    ObjectNode network = golden(Route.RUN_NETWORK).putPOJO("findings", List.of(TOO_LOW));
    network.withArray("samples").insertPOJO(0, new NetworkSample(1, List.of()));
    return network;
  }

  private static ObjectNode golden(Route route) throws IOException {
    return (ObjectNode) Json.tree(Golden.answer(route).orElseThrow());
  }
}
