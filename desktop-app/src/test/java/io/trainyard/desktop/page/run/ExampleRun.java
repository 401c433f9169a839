package io.trainyard.desktop.page.run;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.desktop.page.SampleRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A run that lost a worker once, changed its learning rate and succeeded, with its metrics. */
final class ExampleRun {
  static final String ID = "r-7f3c2a91d4b04c5e";
  static final Instant STARTED = Instant.parse("2026-11-24T14:24:57Z");
  private static final int EPOCHS = 6;
  private static final int ITERATIONS = 430 * EPOCHS;
  private static final int RESUMED = 1_100;

  private ExampleRun() {}

  static RunView run(RunState state) {
    boolean over = state.isTerminal();
    Instant end = STARTED.plusSeconds(190);
    return new RunView(
        ID,
        "fashion-cnn-7",
        state,
        over ? end : STARTED,
        over ? "Trained on worker-1." : "Learns on worker-1.",
        List.of("baseline"),
        null,
        false,
        0,
        null,
        2,
        0,
        "worker-1",
        STARTED.minusSeconds(1),
        STARTED,
        over ? end : null,
        null,
        List.of(
            attempt(1, "worker-2", "LOST", 0, (long) RESUMED, STARTED),
            attempt(
                2,
                "worker-1",
                over ? "SUCCEEDED" : "OWNED",
                RESUMED,
                null,
                STARTED.plusSeconds(90))),
        null,
        null,
        null,
        null,
        /* project= */ null,
        Map.of(),
        new TrainingWork(
            ModelType.CNN,
            "mnist",
            "9c1f6a0e5b7d4c3288f1e0d94a6b57c2e3f40816a5d9b2c7f1038e6d4b5a9c70",
            Hyperparameters.of(EPOCHS, 128, 0.001, 42),
            over ? null : new Checkpoint("c".repeat(64), 2_702_336, 3, RESUMED, 0.9779, null, null),
            List.of(
                new Steering(SteerKey.LEARNING_RATE, 0.0005, 7, STARTED.plusSeconds(130), 1_700L)),
            null,
            state == RunState.SUCCEEDED ? result() : null,
            null,
            null,
            null,
            null));
  }

  private static AttemptView attempt(
      int number, String worker, String outcome, long from, @Nullable Long last, Instant at) {
    StreamPosition place = new StreamPosition(2, 100L * number);
    return new AttemptView(
        number, worker, outcome, null, at, at, null, from, last, place, place, null);
  }

  private static RunResult result() {
    List<List<Integer>> confusion =
        IntStream.range(0, 10)
            .mapToObj(actual ->
                IntStream.range(0, 10)
                    .mapToObj(told -> told == actual ? 970 + 3 * actual : (actual * told) % 7)
                    .toList())
            .toList();
    return new RunResult(
        "5b3bf27d".repeat(8),
        1_687_211,
        421_642,
        EPOCHS,
        ITERATIONS,
        0.02,
        0.9891,
        0.9893,
        0.033,
        confusion,
        2_391,
        new PhaseTimes(1.2, 170, 9, 3, 0.4),
        null,
        null,
        null,
        null,
        null,
        List.of(),
        null,
        List.of());
  }

  static MetricHistory metrics() {
    List<Metric> points = new ArrayList<>();
    Random random = new Random(3);
    for (int i = 10; i <= ITERATIONS; i += 10) {
      int attempt = i <= RESUMED ? 1 : 2;
      int epoch = (i - 1) / 430 + 1;
      Instant at = STARTED.plusMillis(70L * i);
      double loss = 2.1 * Math.exp(-i / 180.0) + 0.05 + 0.05 * Math.abs(random.nextGaussian());
      double speed = 2_400 + 90 * random.nextGaussian();
      String worker = "worker-" + (3 - attempt);
      points.add(
          SampleRecords.iteration(
              ID,
              attempt,
              points.size() + 1,
              worker,
              epoch,
              EPOCHS,
              i,
              ITERATIONS,
              loss,
              speed,
              at));
      if (i % 430 == 0) {
        double accuracy = 0.9895 - 0.02 * Math.exp(-epoch / 1.5);
        points.add(
            new Metric.Epoch(
                ID,
                attempt,
                points.size() + 1,
                worker,
                epoch,
                EPOCHS,
                i,
                loss,
                0.04 + 0.2 * Math.exp(-epoch),
                accuracy,
                27,
                speed,
                at,
                null));
      }
    }
    return new MetricHistory(ID, 0, points, null);
  }

  static LogHistory logs() {
    List<LogLine> lines = new ArrayList<>();
    for (int epoch = 1; epoch <= EPOCHS; epoch++) {
      long at = 30L * epoch;
      lines.add(
          line(
              lines.size(),
              "INFO",
              "epoch " + epoch + " ended: loss 0.05, validation accuracy 0.98",
              at));
      lines.add(
          line(
              lines.size(),
              "INFO",
              "checkpoint saved in 84 ms at iteration " + 430 * epoch,
              at + 1));
      lines.add(
          line(lines.size(), "INFO", "data: 10 chunks, 9 from Redis, 1 from Cassandra", at + 2));
    }
    lines.add(line(90, "WARN", "worker-2 lost: no heartbeat for 14 s", 88));
    return new LogHistory(ID, lines, true);
  }

  private static LogLine line(long sequence, String level, String text, long at) {
    return new LogLine(
        "worker-1", ID, 1, sequence + 1, level, "run", text, STARTED.plusSeconds(at));
  }
}
