package io.trainyard.system.sound;

/** The outline of a clip, as the window and the report draw it. */
public final class Waveform {
  /** A quieter clip is not enlarged any further, so that the hiss of silence stays flat. */
  private static final float QUIETEST = 0.02f;

  private Waveform() {}

  /** The loudest sample in each of so many equal stretches, from 0 to 1 for the loudest of all. */
  public static float[] peaks(float[] samples, int count) {
    float[] peaks = new float[count];
    float loudest = QUIETEST;
    for (int i = 0; i < samples.length; i++) {
      int at = (int) ((long) i * count / samples.length);
      peaks[at] = Math.max(peaks[at], Math.abs(samples[i]));
      loudest = Math.max(loudest, peaks[at]);
    }
    for (int i = 0; i < count; i++) {
      peaks[i] /= loudest;
    }
    return peaks;
  }
}
