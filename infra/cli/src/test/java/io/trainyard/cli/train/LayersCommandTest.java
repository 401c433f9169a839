package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayersCommandTest {
  private static final String ROUTE = "/api/v1/networks/CNN/preview";

  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<TaskRequest> asked = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void answerWithTheExample() {
    cluster.on(
        ROUTE,
        exchange -> {
          asked.add(Json.read(exchange.getRequestBody().readAllBytes(), TaskRequest.class));
          CommandTestCluster.json(
              exchange, 200, Json.tree(Golden.answer(Route.NETWORK_PREVIEW).orElseThrow()));
        });
  }

  @Test
  void printsEachLayerTheTotalAndTheTime() {
    answerWithTheExample();

    assertThat(cluster.run("layers", "cnn", "--layers", "Conv2d 8 stride=2 relu")).isZero();

    assertThat(asked.get(0).additional()).isEqualTo(Map.of("layers", "conv 8 stride 2, relu"));
    assertThat(cluster.lines())
        .endsWith(
            "#  LAYER             OUTPUT  PARAMETERS  MULTIPLY-ADDS",
            "   input            1x28x28",
            "1  conv 8 stride 2  8x14x14          80         14,112",
            "2  relu             8x14x14",
            "   output                10      15,690         15,680",
            "   total                         15,770         29,792",
            "Training this CNN for 2 epochs takes about 11 seconds.");
  }

  @Test
  void statesAllSettingsOfARunUnlessOthersAreGiven() {
    answerWithTheExample();
    cluster.on("/api/v1/runs", new RunList(List.of(ExampleRuns.stoppedEarly("r-1")), 1));
    cluster.on("/api/v1/runs/r-1", ExampleRuns.stoppedEarly("r-1"));

    assertThat(cluster.run("layers", "last")).isZero();
    assertThat(cluster.run("layers", "last", "--layers", "lenet5", "--epochs", "3")).isZero();

    assertThat(asked).extracting(TaskRequest::epochs).containsExactly(20, 3);
    assertThat(asked.get(0).additional())
        .containsEntry("layers", "auto")
        .containsEntry("dropout", 0.2)
        .containsKey("filters");
    assertThat(asked.get(1).additional())
        .containsEntry("layers", "lenet-5")
        .doesNotContainKeys("units", "filters");
  }

  @Test
  void layersThatDoNotFitTheDatasetFail() {
    Problem problem = LayerFault.MUST_BE_FIRST.at(2, "whiten").problem();
    cluster.on(ROUTE, NetworkPreview.refused(ModelType.CNN, null, problem));

    assertThat(cluster.run("layers", "cnn", "--layers", "relu, whiten")).isEqualTo(1);

    assertThat(cluster.out()).doesNotContain("LAYER");
    assertThat(cluster.err()).isEqualTo(problem.detail() + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"layers", "train"})
  void unreadableOrContradictoryLayersAreWrongUsage(String command) {
    assertThat(cluster.run(command, "cnn", "--layers", "conv 8, dense")).isEqualTo(2);
    assertThat(cluster.run(command, "cnn", "--layers", "conv 8", "--units", "4")).isEqualTo(2);

    assertThat(cluster.err())
        .contains("Layer 2, \"dense\", cannot be read.", "Give either layers or units");
  }
}
