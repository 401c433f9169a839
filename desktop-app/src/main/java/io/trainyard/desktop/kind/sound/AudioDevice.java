package io.trainyard.desktop.kind.sound;

import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import javax.sound.sampled.LineUnavailableException;

/** A speaker and a microphone, for mono samples from -1 to 1 at the rate of items. Blocking. */
interface AudioDevice {
  /** Returns when the samples have been heard, or soon after they are no longer wanted. */
  void play(float[] samples, BooleanSupplier wanted) throws LineUnavailableException;

  /** Hands on short blocks of samples until the receiver returns false. */
  void record(Predicate<float[]> receiver) throws LineUnavailableException;

  /**
   * Records until it has {@code max} samples or is finished.
   *
   * @param progress receives all samples, with zeros for those to come, and how many have come
   */
  default float[] recordClip(int max, BooleanSupplier finished, ObjIntConsumer<float[]> progress)
      throws LineUnavailableException {
    FloatBuffer clip = FloatBuffer.allocate(max);
    record(block -> {
      clip.put(block, 0, Math.min(block.length, clip.remaining()));
      progress.accept(clip.array().clone(), clip.position());
      return clip.hasRemaining() && !finished.getAsBoolean();
    });
    return Arrays.copyOf(clip.array(), clip.position());
  }
}
