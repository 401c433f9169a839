package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.Histogram;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.telemetry.Metric;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A deep sigmoid network whose gradient shrinks to a tenth in each layer. */
final class SigmoidNetwork {
  private SigmoidNetwork() {}

  static RunNetwork of(int depth, List<Long> iterations, Finding... findings) {
    List<LayerView> layers = new ArrayList<>();
    for (int i = 1; i <= depth; i++) {
      layers.add(
          new LayerView(
              "dense" + i, "dense", "dense 64", 2 * i - 1, null, false, List.of(64), 4_160, 0));
      layers.add(
          new LayerView(
              "sigmoid" + i, "sigmoid", "sigmoid", 2 * i, null, false, List.of(64), 0, 0));
    }
    return new RunNetwork(
        "deep",
        List.of(64),
        layers,
        iterations.stream().map(at -> sample(depth, at)).toList(),
        List.of(findings));
  }

  /** The dead share is a thousandth of the iteration. */
  static NetworkSample sample(int depth, long iteration) {
    Histogram weights =
        new Histogram(-0.2, 0.2 + iteration / 2e3, List.of(10, 130, 360, 360, 130, 10));
    return new NetworkSample(
        iteration,
        IntStream.rangeClosed(1, depth)
            .mapToObj(i ->
                new LayerStatistics(
                    "dense" + i,
                    0.3 * Math.pow(10, i - depth),
                    2e-3,
                    0.5,
                    0.07,
                    iteration / 1e3,
                    weights))
            .toList());
  }

  static Metric.Iteration point(int attempt, long iteration, @Nullable List<Finding> findings) {
    return new Metric.Iteration(
        "deep",
        attempt,
        iteration,
        "worker-1",
        1,
        3,
        iteration,
        900,
        2.3,
        100,
        Instant.EPOCH,
        null,
        null,
        null,
        null,
        0.001,
        sample(8, iteration),
        findings,
        null);
  }
}
