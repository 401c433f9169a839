package io.trainyard.tools.bench;

import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * One training with PyTorch, as {@link PeerProgram} prints it.
 *
 * @param version of PyTorch
 * @param threads with which it learned
 * @param imagesPerSecond of the fastest epoch
 * @param accuracy share of correctly classified test images, 0 to 1
 */
record PeerRun(String version, int threads, double imagesPerSecond, double accuracy) {
  PeerRun {
    if (threads < 1 || !(imagesPerSecond > 0)) {
      throw new IllegalArgumentException(
          "no training: " + threads + " threads, " + imagesPerSecond + " images/s");
    }
  }

  /** Reads the last line of the output, because native libraries may print other lines. */
  static PeerRun read(String output) throws IOException {
    String last = output.strip().replaceFirst("(?s).*\n", "");
    return Json.read(last.getBytes(StandardCharsets.UTF_8), PeerRun.class);
  }
}
