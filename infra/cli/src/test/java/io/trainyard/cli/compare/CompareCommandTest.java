package io.trainyard.cli.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.internal.series.TrainingSeries;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.telemetry.Metric;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CompareCommandTest {
  private final CommandTestCluster cluster = new CommandTestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void showsDifferingSettingsAndAllResults() {
    serve(ExampleRuns.storied("r-2"), ExampleRuns.succeeded("r-1"));

    assertThat(cluster.run("compare", "r-2", "r-1")).isZero();

    assertThat(row("steered")).contains("learning rate 0.0005 after 512");
    assertThat(row("parent")).contains("r-0");
    assertThat(row("train loss, best")).containsSubsequence("0.4000", "0.4000");
    assertThat(row("train loss, last")).contains("0.9000");
    assertThat(row("train loss, max")).contains("2.0000");
    assertThat(row("validation accuracy, best")).contains("97.00 %");
    assertThat(row("validation accuracy, last")).contains("95.00 %");
    assertThat(cluster.out()).doesNotContain("batch size").doesNotContain("seed");
  }

  @Test
  void showsDifferentHyperparametersAndEarlyStops() {
    serve(ExampleRuns.stoppedEarly("r-2"), ExampleRuns.succeeded("r-1"));

    assertThat(cluster.run("compare", "r-2", "r-1")).isZero();

    assertThat(row("dropout")).matches("dropout +0\\.2 +0");
    assertThat(row("patience")).matches("patience +1 +0");
    assertThat(row("stopped early")).matches("stopped early +after epoch 2 +-");
    assertThat(cluster.out()).doesNotContain("optimizer");
  }

  @Test
  void longLayersStandBelowTheTable() throws IOException {
    String layers = "conv 8, relu, maxpool 2, dense 16, relu";
    ObjectNode own = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-2")));
    own.withObject("/hyperparameters").put("layers", layers);
    serve(Json.read(Json.bytes(own), RunView.class), ExampleRuns.succeeded("r-1"));

    assertThat(cluster.run("compare", "r-2", "r-1")).isZero();

    assertThat(cluster.lines()).noneMatch(line -> line.startsWith("layers"));
    assertThat(cluster.lines()).containsSequence("The layers:", "  r-2: " + layers, "  r-1: auto");
  }

  @Test
  void showsTheParametersAndOnlyTheLayersThatDiffer() {
    serve(ExampleRuns.succeeded("r-2"), ExampleRuns.succeeded("r-1"));
    serveNetwork("r-2", "sigmoid", 1200);
    serveNetwork("r-1", "relu", 30);

    assertThat(cluster.run("compare", "r-2", "r-1")).isZero();

    assertThat(row("layers after")).matches("layers after dense1 +sigmoid +relu");
    assertThat(row("parameters")).matches("parameters +2,200 +1,030");
    assertThat(cluster.out()).doesNotContain("dense 8");
  }

  private void serveNetwork(String run, String activation, long ofOutput) {
    List<Integer> shape = List.of(8);
    List<LayerView> layers =
        List.of(
            new LayerView("dense1", "dense", "dense 8", 1, null, false, shape, 1000, 0),
            new LayerView(activation + 1, activation, activation, 2, null, false, shape, 0, 0),
            new LayerView("output", "output", "dense 8", null, null, false, shape, ofOutput, 0));
    cluster.on(
        "/api/v1/runs/" + run + "/network",
        new RunNetwork(run, shape, layers, List.of(), List.of()));
  }

  @Test
  void saysWhetherADifferenceIsSignificant() throws IOException {
    serve(estimated("r-1", 0.9), estimated("r-2", 0.92), estimated("r-3", 0.6));

    assertThat(cluster.run("compare", "r-1", "r-2", "r-3")).isZero();
    assertThat(cluster.run("compare", "r-3", "r-1")).isZero();

    assertThat(cluster.lines())
        .containsSubsequence(
            "On the same 100 held-out items, no run is clearly best: the lead of r-2 over r-1 is not significant.",
            "On the same 100 held-out items, run r-1 is best, and its lead is significant.");
    assertThat(row("estimate")).contains("90 % (82 to 95)");
  }

  @Test
  void ranksOnTheTestItemsIfTheEstimatesRestOnDifferentItems() throws IOException {
    ObjectNode worse = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-2")));
    worse
        .withObject("/result")
        .putPOJO("confusion", List.of(List.of(4750, 250), List.of(250, 4750)));
    serve(estimated("r-1", 0.9), Json.read(Json.bytes(worse), RunView.class));

    assertThat(cluster.run("compare", "r-2", "r-1")).isZero();

    assertThat(cluster.out())
        .startsWith(
            "On the same 10,000 held-out items, run r-1 is best, and its lead is significant.");
    assertThat(row("on the same 10,000 test items")).containsSubsequence("95.0 %", "98.7 %");
  }

  private static RunView estimated(String run, double accuracy) throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded(run)));
    ((ObjectNode) json.get("result"))
        .set("estimate", Json.tree(Json.bytes(Estimate.ofAccuracy(accuracy, 0.5, 100, 100))));
    return Json.read(Json.bytes(json), RunView.class);
  }

  @Test
  void printsTheComparisonAsJson() throws Exception {
    serve(ExampleRuns.storied("r-2"), ExampleRuns.succeeded("r-1"));

    assertThat(cluster.run("compare", "r-2", "r-1", "--json")).isZero();

    var json = Json.tree(cluster.out().getBytes(java.nio.charset.StandardCharsets.UTF_8));
    assertThat(json.at("/outcomes/0/trainLoss/best").asDouble()).isEqualTo(0.4);
    assertThat(json.at("/differing/0/values").size()).isEqualTo(2);
  }

  @Test
  void asksForTheNamesOfDatasetsOnlyForPeople() throws IOException {
    AtomicInteger requests = new AtomicInteger();
    cluster.on(
        "/api/v1/datasets",
        exchange -> {
          requests.incrementAndGet();
          CommandTestCluster.json(exchange, 200, new DatasetList(List.of(), List.of(), null));
        });
    serve(learned("r-1", "a".repeat(64)), learned("r-2", "b".repeat(64)));

    assertThat(cluster.run("compare", "r-1", "r-2", "--json")).isZero();
    assertThat(requests).hasValue(0);

    assertThat(cluster.run("compare", "r-1", "r-2")).isZero();
    assertThat(requests).hasValue(1);
    assertThat(cluster.out()).doesNotContain("significant");
  }

  private static RunView learned(String run, String dataset) throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded(run)));
    json.put("dataset", dataset).put("datasetId", dataset);
    return Json.read(Json.bytes(json), RunView.class);
  }

  @Test
  void rejectsASingleRun() {
    serve(ExampleRuns.succeeded("r-1"));

    assertThat(cluster.run("compare", "r-1", "r-1")).isEqualTo(2);

    assertThat(cluster.err()).contains("Give 2 to 50 different runs, not 1.");
  }

  private void serve(RunView... runs) {
    cluster.on("/api/v1/runs", new RunList(List.of(runs), runs.length));
    for (RunView run : runs) {
      String path = "/api/v1/runs/" + run.runId();
      cluster.on(path, run);
      TrainingSeries curves = new TrainingSeries();
      points(run.runId()).forEach(curves::add);
      cluster.on(path + "/series", curves.series(10));
    }
  }

  private static List<Metric> points(String run) {
    double[] losses = {2, 0.4, 0.9};
    double[] accuracies = {0.97, 0.95};
    List<Metric> points = new ArrayList<>();
    IntStream.range(0, losses.length)
        .forEach(i ->
            points.add(
                new Metric.Iteration(
                    run,
                    1,
                    i + 1,
                    "w",
                    1,
                    2,
                    i + 1,
                    3,
                    losses[i],
                    2_000,
                    CommandTestCluster.NOW,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null)));
    IntStream.range(0, accuracies.length)
        .forEach(i ->
            points.add(
                new Metric.Epoch(
                    run,
                    1,
                    i + 4,
                    "w",
                    i + 1,
                    2,
                    3 + i,
                    0.5,
                    0.2,
                    accuracies[i],
                    1,
                    2_000,
                    CommandTestCluster.NOW,
                    null)));
    return points;
  }

  private String row(String name) {
    return cluster.lines().stream().filter(line -> line.startsWith(name)).findFirst().orElseThrow();
  }
}
