package io.trainyard.tools.bench;

import io.trainyard.contract.run.ModelType;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A training by Trainyard beside those with PyTorch. The components that begin with "peer" are of
 * PyTorch's fastest training.
 *
 * @param workers how many workers of Trainyard trained together
 * @param imagesPerSecond speed of the fastest epoch
 * @param ratio Trainyard's speed divided by that of PyTorch
 * @param accuracy share of correctly classified test images, 0 to 1
 * @param peerThreads how many threads PyTorch used, because it is fastest with them
 * @param speedup Trainyard's speed divided by that of its default run
 * @param testSeconds for one pass over the test split
 * @param peakShare of the {@link MatrixPeak} that Trainyard reaches, 0 to 1; null for a CNN
 * @param runSeconds from the submission to the end of the run
 * @param matched PyTorch's fastest training
 */
record PeerComparison(
    ModelType model,
    int workers,
    double imagesPerSecond,
    double peerImagesPerSecond,
    double ratio,
    double accuracy,
    double peerAccuracy,
    int peerThreads,
    double speedup,
    double testSeconds,
    double runSeconds,
    @Nullable Double peakShare,
    Matched matched) {

  /** A training by Trainyard; the components are those of {@link PeerComparison}. */
  record ClusterTraining(
      int workers,
      double imagesPerSecond,
      double accuracy,
      double testSeconds,
      double runSeconds) {}

  /**
   * A training with PyTorch.
   *
   * @param ratio Trainyard's speed divided by PyTorch's: above 1, Trainyard is faster
   * @param testRatio Trainyard's time for the test divided by PyTorch's: above 1, it is slower
   */
  record Matched(
      int threads,
      double imagesPerSecond,
      double accuracy,
      double testSeconds,
      double runSeconds,
      double ratio,
      double testRatio) {
    static Matched of(ClusterTraining training, PeerRun peer) {
      return new Matched(
          peer.threads(),
          peer.imagesPerSecond(),
          peer.accuracy(),
          peer.testSeconds(),
          peer.runSeconds(),
          training.imagesPerSecond() / peer.imagesPerSecond(),
          training.testSeconds() / peer.testSeconds());
    }
  }

  /** The trainings of one model type. The first of the cluster is its default run. */
  record Trainings(ModelType model, List<ClusterTraining> cluster, List<PeerRun> peer) {
    List<PeerComparison> compare(MatrixPeak peak) {
      return cluster.stream().map(training -> compare(training, peak)).toList();
    }

    private PeerComparison compare(ClusterTraining training, MatrixPeak peak) {
      PeerRun fastest =
          peer.stream().max(Comparator.comparingDouble(PeerRun::imagesPerSecond)).orElseThrow();
      double speed = training.imagesPerSecond();
      Long flop = fastest.flopPerItem();
      return new PeerComparison(
          model,
          training.workers(),
          speed,
          fastest.imagesPerSecond(),
          speed / fastest.imagesPerSecond(),
          training.accuracy(),
          fastest.accuracy(),
          fastest.threads(),
          speed / cluster.get(0).imagesPerSecond(),
          training.testSeconds(),
          training.runSeconds(),
          flop == null ? null : peak.share(flop * speed),
          Matched.of(training, fastest));
    }
  }
}
