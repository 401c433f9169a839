package io.trainyard.tools.bench;

import io.trainyard.contract.run.ModelType;
import org.jspecify.annotations.Nullable;

/**
 * A training by Trainyard beside that with PyTorch, in the medians of {@link PeerTurns}. The
 * components that begin with "peer" are PyTorch's.
 *
 * @param workers how many workers of Trainyard trained together
 * @param imagesPerSecond speed of the fastest epoch
 * @param ratio Trainyard's speed divided by that of PyTorch
 * @param accuracy share of correctly classified test images, 0 to 1
 * @param peerThreads how many threads PyTorch used, because it is fastest with them
 * @param speedup Trainyard's speed divided by that of its default run
 * @param testSeconds for one pass over the test split
 * @param peakShare of the {@link MatrixPeak} that Trainyard reaches, counting the zeros and
 *     backward passes that it skips; null for a CNN
 * @param runSeconds from the submission to the end of the run
 * @param matched PyTorch's training with its fastest number of threads
 * @param firstRun null unless this is a default run that started its worker in every turn
 * @param speedRatios null unless this is the default run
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
    Matched matched,
    @Nullable FirstRun firstRun,
    @Nullable SpeedRatios speedRatios) {

  /**
   * Trainyard's speed divided by PyTorch's in the same turn.
   *
   * @param sampled with the default gradient, which skips the backward pass of most learned images;
   *     null for the small recipe
   * @param exact with {@code --gradient exact}, which does the same work as PyTorch
   */
  record SpeedRatios(@Nullable Spread sampled, Spread exact) {}

  /** The median and the range of a figure over the turns. */
  record Spread(double median, double min, double max) {}

  /**
   * A default run on a new worker.
   *
   * @param seconds from the submission to the end of the run, with the start of the worker
   * @param peerSeconds of PyTorch's whole process, with the start of Python
   * @param ratio Trainyard's time divided by PyTorch's: above 1, it is slower
   */
  record FirstRun(double seconds, double peerSeconds, double ratio) {}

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
}
