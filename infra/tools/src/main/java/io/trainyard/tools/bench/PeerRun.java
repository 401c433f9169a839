package io.trainyard.tools.bench;

import org.jspecify.annotations.Nullable;

/**
 * One training with PyTorch, as {@link PeerProgram} prints it.
 *
 * @param version of PyTorch
 * @param threads with which it learned
 * @param imagesPerSecond of the fastest epoch
 * @param accuracy share of correctly classified test images, 0 to 1
 * @param testSeconds for one pass over the test split
 * @param runSeconds from reading the images to the end of the test, without the start of Python
 * @param flopPerItem operations in the matrix products of learning from one item; null for a CNN,
 *     of which Trainyard skips a part
 */
record PeerRun(
    String version,
    int threads,
    double imagesPerSecond,
    double accuracy,
    double testSeconds,
    double runSeconds,
    long parameters,
    @Nullable Long flopPerItem) {
  PeerRun {
    if (threads < 1 || !(imagesPerSecond > 0)) {
      throw new IllegalArgumentException(
          "no training: " + threads + " threads, " + imagesPerSecond + " images/s");
    }
  }
}
