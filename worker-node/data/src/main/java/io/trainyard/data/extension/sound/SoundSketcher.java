package io.trainyard.data.extension.sound;

import io.trainyard.data.copies.Sketcher;
import io.trainyard.data.copies.UnitVectors;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.transform.DftNormalization;
import org.apache.commons.math3.transform.FastFourierTransformer;
import org.apache.commons.math3.transform.TransformType;

/**
 * Sketches a sound by the fine structure of its mean spectrum, which gain, shifts and noise keep,
 * as do the segments of a steady sound. The envelope is left out: a whole class shares it.
 */
public record SoundSketcher() implements Sketcher {
  private static final int FRAME = 1024;

  /** The frequency bins up to 4 kHz, which every recording has. */
  private static final int BINS = 256;

  /** The envelope is the mean of this many bins to each side. */
  private static final int ENVELOPE = 8;

  private static final double[] HANN =
      IntStream.range(0, FRAME)
          .mapToDouble(at -> (1 - StrictMath.cos(2 * Math.PI * at / FRAME)) / 2)
          .toArray();

  @Override
  public float[] sketch(ByteBuffer item) {
    // The fourth root keeps a few loud peaks from deciding alone.
    double[] levels =
        Arrays.stream(power(item.asFloatBuffer())).map(Math::sqrt).map(Math::sqrt).toArray();
    float[] sketch = new float[BINS];
    for (int bin = 0; bin < BINS; bin++) {
      double envelope =
          Arrays.stream(levels, Math.max(0, bin - ENVELOPE), Math.min(BINS, bin + ENVELOPE + 1))
              .average()
              .orElseThrow();
      sketch[bin] = (float) (levels[bin] - envelope);
    }
    return UnitVectors.normalised(sketch, List.of());
  }

  /** Estimates the power spectrum with Welch's method. */
  private static double[] power(FloatBuffer samples) {
    double[] power = new double[BINS];
    for (int from = -FRAME / 2; from < samples.limit(); from += FRAME / 2) {
      double[][] frame = new double[2][FRAME];
      for (int at = Math.max(0, -from); at < Math.min(FRAME, samples.limit() - from); at++) {
        frame[0][at] = HANN[at] * samples.get(from + at);
      }
      FastFourierTransformer.transformInPlace(
          frame, DftNormalization.STANDARD, TransformType.FORWARD);
      for (int bin = 0; bin < BINS; bin++) {
        power[bin] += frame[0][bin] * frame[0][bin] + frame[1][bin] * frame[1][bin];
      }
    }
    return power;
  }
}
