package io.trainyard.cli.train;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;

/** A master that accepts a run and streams its events. */
abstract class TrainCommandFixture {
  static final String RUN = "r-1";

  static final String BEGINNING =
      """
      id: 1
      event: state
      data: {"runId":"r-1","state":"RUNNING","reason":"Learns on worker-1.","attempt":1}

      id: 2
      event: metric
      data: {"type":"iteration","runId":"r-1","attempt":1,"sequence":1,"workerId":"worker-1",
      data: "epoch":1,"epochs":2,"iteration":10,"totalIterations":860,"loss":0.5,
      data: "imagesPerSecond":3000.0,"at":"2026-11-23T21:00:00Z"}

      id: 3
      event: metric
      data: {"type":"epoch","runId":"r-1","attempt":1,"sequence":2,"workerId":"worker-1",
      data: "epoch":1,"epochs":2,"iteration":430,"trainLoss":0.21,"validationLoss":0.1,
      data: "validationAccuracy":0.9712,"seconds":17.5,"imagesPerSecond":3100.0,
      data: "at":"2026-11-23T21:00:20Z"}

      """;

  static final String SUCCESS =
      """
      id: 9
      event: state
      data: {"runId":"r-1","state":"SUCCEEDED","reason":"Trained on worker-1.","attempt":1}

      event: end
      data: {"runId":"r-1","state":"SUCCEEDED"}

      """;

  final CommandTestCluster cluster = new CommandTestCluster();
  final AtomicBoolean over = new AtomicBoolean();
  final List<String> bodies = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.close();
  }

  void withMnist() {
    cluster.on("/api/v1/datasets", new DatasetList(List.of(), List.of(), null));
    cluster.on("/api/v1/datasets/mnist", stored("mnist", false));
  }

  void withEvents(String events) {
    cluster.on(
        "/logs/stream",
        exchange -> {
          over.set(true);
          CommandTestCluster.events(exchange, events);
        });
  }

  void withRun(RunView ended) {
    withRun(ExampleRuns.queued(RUN, null), ended);
  }

  void withRun(Object queued, RunView ended) {
    accepting();
    cluster.on(
        "/api/v1/runs/" + RUN,
        exchange -> CommandTestCluster.json(exchange, 200, over.get() ? ended : queued));
  }

  void accepting() {
    cluster.on(
        "/send_task/cnn",
        exchange -> {
          over.set(false);
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          CommandTestCluster.json(
              exchange, 202, new SubmitAnswer(RUN, "accepted", RunState.QUEUED, "/r", "/s"));
        });
  }

  static StoreAnswer stored(String name, boolean synthetic) {
    return new StoreAnswer(
        "stored",
        "d".repeat(64),
        name,
        "mirror",
        synthetic,
        70_000,
        12,
        54_880_000,
        11_060_000,
        1,
        4.2,
        null,
        null);
  }
}
