package io.trainyard.desktop.page.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.desktop.page.SampleRecords;
import io.trainyard.desktop.page.SampleRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The run "a" on a room of computers, of which pc-03 is slow and two further ones are not used. */
record SampleRoom(int working) {
  static String name(int computer) {
    return computer == 0 ? "desk" : "pc-%02d".formatted(computer);
  }

  List<ComputerWork> work() {
    List<ComputerWork> all = new ArrayList<>();
    for (int i = 0; i < working + 2; i++) {
      boolean used = i < working;
      double share = !used ? 0 : (i == 0 ? 1.6 : i == 3 ? 0.4 : 1) / working;
      Double saved = i == 0 || !used ? null : Double.valueOf(400.0 / (working - 1));
      all.add(
          new ComputerWork(name(i), share, saved, null, used ? null : "ENOUGH_COMPUTERS", null));
    }
    return all;
  }

  RunView running() {
    List<WorkerSpeed> speeds =
        IntStream.range(0, working)
            .mapToObj(i -> new WorkerSpeed(name(i) + "-worker-1", 300 + i))
            .toList();
    RunWorkers workers =
        new RunWorkers(working, 0.12, speeds, Bottleneck.slowComputer("pc-03"), work());
    RunProgress progress =
        SampleRecords.runProgress(
            "a", 1, RunProgress.Phase.TRAINING, 2, 4, 700, 1400, 0.6, 3000.0, workers);
    return SampleRuns.run(
        "a",
        RunState.RUNNING,
        json -> json.putPOJO("progress", progress).remove(List.of("result", "error")));
  }

  /** It has taken 100 s, and the helpers have saved 400 s. */
  RunView ended() {
    return SampleRuns.run(
        "a",
        RunState.SUCCEEDED,
        json -> {
          json.remove("error");
          ObjectNode result = json.withObject("/result").putPOJO("computers", work());
          result
              .putObject("seconds")
              .put("load", 4)
              .put("train", 90)
              .put("validate", 3)
              .put("test", 2)
              .put("save", 1);
        });
  }

  RunTimeline timeline(Instant start) {
    Random random = new Random(1);
    List<RunTimeline.Lane> lanes = new ArrayList<>();
    for (int i = 0; i < working; i++) {
      List<RunTimeline.Slice> slices = new ArrayList<>();
      for (int second = i == 0 ? 0 : 4 + 2 * (i % 7); second < 100; second += 2) {
        double computing = (i == 3 ? 0.85 : 0.6) + 0.1 * random.nextDouble();
        slices.add(
            new RunTimeline.Slice(
                start.plusSeconds(second),
                start.plusSeconds(second + 2L),
                computing,
                0.05 + 0.1 * random.nextDouble()));
      }
      lanes.add(new RunTimeline.Lane(name(i), name(i) + "-worker-1", slices));
    }
    return new RunTimeline(lanes);
  }
}
