package io.trainyard.data.extension.sound;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.data.extension.sound.file.UnreadableSoundException;
import java.io.IOException;
import java.util.Arrays;
import org.apache.commons.io.function.IOConsumer;

/**
 * Turns the pieces of a new sound into windows. The last one ends with the sound, so that it is as
 * long as the others. Not thread-safe.
 */
final class WindowStream implements IOConsumer<float[]> {
  private final IOConsumer<Window> receiver;
  private float[] last = new float[0];
  private long samples;
  private int count;

  /**
   * @param from the number of samples before it
   * @param whole whether it is the only window of its sound
   */
  @SuppressWarnings("ArrayRecordComponent") // Windows are never compared.
  record Window(long from, float[] samples, boolean whole) {
    long to() {
      return from + samples.length;
    }

    double energy() {
      double sum = 0;
      for (float sample : samples) {
        sum += sample * sample;
      }
      return sum;
    }
  }

  WindowStream(IOConsumer<Window> receiver) {
    this.receiver = receiver;
  }

  @Override
  public void accept(float[] piece) throws IOException {
    // The padding that an encoder appends to a clip gets no window of its own.
    if (samples > 0 && piece.length < SoundPreparation.MIN_SAMPLES) {
      return;
    }
    float[] next = piece;
    if (samples > 0) {
      pass(false);
      next = Arrays.copyOfRange(last, piece.length, piece.length + last.length);
      System.arraycopy(piece, 0, next, next.length - piece.length, piece.length);
    }
    last = next;
    samples += piece.length;
  }

  void finish() throws IOException, UnreadableSoundException {
    ClipWindows.checkLength(samples);
    pass(count == 0);
  }

  private void pass(boolean whole) throws IOException {
    count++;
    receiver.accept(new Window(samples - last.length, last, whole));
  }

  int count() {
    return count;
  }
}
