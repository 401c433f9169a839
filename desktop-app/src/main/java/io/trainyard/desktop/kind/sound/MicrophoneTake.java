package io.trainyard.desktop.kind.sound;

import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import javax.sound.sampled.LineUnavailableException;

/** One recording with the microphone. */
final class MicrophoneTake {
  private volatile boolean finished;

  /** Ends the recording early. Any thread may call it. */
  void finish() {
    finished = true;
  }

  /**
   * Records until it has so many samples or is finished. Blocks.
   *
   * @param progress receives all samples, with zeros for those to come, and how many have come
   */
  float[] record(AudioDevice device, int max, ObjIntConsumer<float[]> progress)
      throws LineUnavailableException {
    FloatBuffer clip = FloatBuffer.allocate(max);
    device.record(
        block -> {
          clip.put(block, 0, Math.min(block.length, clip.remaining()));
          progress.accept(clip.array().clone(), clip.position());
          return clip.hasRemaining() && !finished;
        });
    return Arrays.copyOf(clip.array(), clip.position());
  }
}
