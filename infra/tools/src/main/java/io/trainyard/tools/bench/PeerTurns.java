package io.trainyard.tools.bench;

import io.trainyard.contract.run.ModelType;
import io.trainyard.tools.bench.PeerComparison.ClusterTraining;
import io.trainyard.tools.bench.PeerComparison.FirstRun;
import io.trainyard.tools.bench.PeerComparison.Matched;
import io.trainyard.tools.bench.PeerComparison.SpeedRatios;
import io.trainyard.tools.bench.PeerComparison.Spread;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The turns of one model type, at least one. Each figure is the median of its own values, and a
 * ratio is that of two medians, except in {@link SpeedRatios}.
 */
record PeerTurns(ModelType model, List<Turn> turns) {
  PeerTurns {
    turns = List.copyOf(turns);
  }

  /**
   * @param cluster the default run, then one for each number of workers; the same in each turn
   * @param exactImagesPerSecond the speed of a default run with {@code --gradient exact}
   * @param onNewWorker whether the default run had to start its worker
   * @param peerProcessSeconds from the start of Python to its exit
   */
  record Turn(
      List<ClusterTraining> cluster,
      double exactImagesPerSecond,
      boolean onNewWorker,
      PeerRun peer,
      double peerProcessSeconds) {
    Turn {
      cluster = List.copyOf(cluster);
    }
  }

  List<PeerComparison> compare(MatrixPeak peak) {
    return IntStream.range(0, turns.get(0).cluster().size())
        .mapToObj(index -> compare(index, peak, index == 0 ? speedRatios() : null))
        .toList();
  }

  /** Compares turns whose only run has exact gradients. */
  PeerComparison compareExact(MatrixPeak peak) {
    return compare(0, peak, new SpeedRatios(null, ratioToPeer(Turn::exactImagesPerSecond)));
  }

  /** The medians of PyTorch. */
  PeerRun peer() {
    PeerRun first = turns.get(0).peer();
    return new PeerRun(
        first.version(),
        first.threads(),
        median(turn -> turn.peer().imagesPerSecond()),
        median(turn -> turn.peer().accuracy()),
        median(turn -> turn.peer().testSeconds()),
        median(turn -> turn.peer().runSeconds()),
        first.parameters(),
        first.flopPerItem());
  }

  private PeerComparison compare(int index, MatrixPeak peak, @Nullable SpeedRatios ratios) {
    ClusterTraining training = training(index);
    PeerRun peer = peer();
    double speed = training.imagesPerSecond();
    Long flop = peer.flopPerItem();
    return new PeerComparison(
        model,
        training.workers(),
        speed,
        peer.imagesPerSecond(),
        speed / peer.imagesPerSecond(),
        training.accuracy(),
        peer.accuracy(),
        peer.threads(),
        speed / training(0).imagesPerSecond(),
        training.testSeconds(),
        training.runSeconds(),
        flop == null ? null : peak.share(flop * speed),
        Matched.of(training, peer),
        index == 0 ? firstRun() : null,
        ratios);
  }

  private SpeedRatios speedRatios() {
    return new SpeedRatios(
        ratioToPeer(turn -> turn.cluster().get(0).imagesPerSecond()),
        ratioToPeer(Turn::exactImagesPerSecond));
  }

  private Spread ratioToPeer(ToDoubleFunction<Turn> speed) {
    SampleStatistics ratios =
        statistics(turn -> speed.applyAsDouble(turn) / turn.peer().imagesPerSecond());
    return new Spread(ratios.median(), ratios.min(), ratios.max());
  }

  private ClusterTraining training(int index) {
    return new ClusterTraining(
        turns.get(0).cluster().get(index).workers(),
        median(turn -> turn.cluster().get(index).imagesPerSecond()),
        median(turn -> turn.cluster().get(index).accuracy()),
        median(turn -> turn.cluster().get(index).testSeconds()),
        median(turn -> turn.cluster().get(index).runSeconds()));
  }

  private @Nullable FirstRun firstRun() {
    if (!turns.stream().allMatch(Turn::onNewWorker)) {
      return null;
    }
    double seconds = training(0).runSeconds();
    double peerSeconds = median(Turn::peerProcessSeconds);
    return new FirstRun(seconds, peerSeconds, seconds / peerSeconds);
  }

  private double median(ToDoubleFunction<Turn> figure) {
    return statistics(figure).median();
  }

  private SampleStatistics statistics(ToDoubleFunction<Turn> figure) {
    return new SampleStatistics(turns.stream().map(figure::applyAsDouble).toList());
  }
}
