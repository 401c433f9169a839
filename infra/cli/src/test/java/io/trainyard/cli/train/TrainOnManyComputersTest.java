package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code trainyard train} says of a run that ten computers offer to share. */
class TrainOnManyComputersTest {
  private final CommandTestCluster cluster = new CommandTestCluster();

  @BeforeEach
  void answer() throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(Json.bytes(ExampleRuns.succeeded("r-1")));
    run.withObject("/result")
        .putPOJO("computers", room())
        .putPOJO("seconds", new PhaseTimes(4, 90, 3, 2, 1));
    cluster.on("/api/v1/datasets/d1", Json.tree(Golden.answer(Route.DATASET).orElseThrow()));
    cluster.on("/api/v1/runs/r-1", Json.tree(Json.bytes(run)));
    cluster.on(
        "/send_task/auto",
        exchange ->
            CommandTestCluster.json(
                exchange, 202, new SubmitAnswer("r-1", "accepted", RunState.QUEUED, "/r", "/s")));
    cluster.on(
        "/logs/stream",
        exchange -> CommandTestCluster.events(exchange, "event: end\ndata: {}\n\n"));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static List<ComputerWork> room() {
    return IntStream.range(0, 10)
        .mapToObj(i ->
            i < 8
                ? new ComputerWork("pc" + i, 0.125, i == 0 ? null : 60.0, null, null, null)
                : new ComputerWork("pc" + i, 0, null, null, "SHORT_RUN", null))
        .toList();
  }

  @Test
  void endsWithTheSpeedUpTheSharesAndTheUnusedComputers() {
    assertThat(cluster.run("train", "--dataset", "d1")).as(cluster.err()).isZero();

    assertThat(cluster.out().replaceAll("\\s+", " "))
        .containsSubsequence(
            "About 5.2 times as fast as pc0 alone (estimated). Shares of the work: pc0 13 %,",
            "pc7 13 %. pc8 and pc9 are not used: the run or its epochs are too short for another computer.");
  }

  @Test
  void theLastLineOfJsonHasTheSpeedUp() {
    assertThat(cluster.run("train", "--dataset", "d1", "--json")).as(cluster.err()).isZero();

    assertThat(cluster.lines()).last().asString().contains("\"estimatedSpeedUp\":5.2");
  }
}
