package io.trainyard.desktop.kind.sound;

import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.sound.sampled.LineUnavailableException;

/** A speaker and a microphone, for mono samples from -1 to 1 at the rate of items. Blocking. */
interface AudioDevice {
  /** Returns when the samples have been heard, or soon after they are no longer wanted. */
  void play(float[] samples, BooleanSupplier wanted) throws LineUnavailableException;

  /** Hands on short blocks of samples until the receiver returns false. */
  void record(Predicate<float[]> receiver) throws LineUnavailableException;
}
