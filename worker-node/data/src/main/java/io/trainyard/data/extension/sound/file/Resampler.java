package io.trainyard.data.extension.sound.file;

import static io.trainyard.contract.dataset.SoundPreparation.RATE;

import java.math.BigInteger;
import java.util.Arrays;

/** Brings a stream of samples to the rate of items, with a sinc under a Blackman window. */
final class Resampler {
  private static final int ZERO_CROSSINGS = 24;

  /** The fraction of the lower rate's frequencies that is kept. */
  private static final double KEPT = 0.95;

  /** Usual rates need fewer filter phases. Others are off by less than a thousandth of a sample. */
  private static final int MAX_PHASES = 1024;

  private final int rate;
  private final int half;
  private final float[][] filters;

  /** The input from the first sample that the next output needs. */
  private float[] waiting;

  private long written;

  Resampler(int rate) {
    this.rate = rate;
    double cutoff = KEPT * Math.min(1, (double) RATE / rate);
    half = 2 * (int) Math.ceil(ZERO_CROSSINGS / cutoff / 2);
    waiting = new float[half - 1];
    int phases = RATE / BigInteger.valueOf(rate).gcd(BigInteger.valueOf(RATE)).intValue();
    filters = new float[Math.min(MAX_PHASES, phases)][2 * half];
    for (int phase = 0; phase < filters.length; phase++) {
      for (int tap = 0; tap < 2 * half; tap++) {
        double x = Math.PI * (tap - half + 1 - (double) phase / filters.length);
        double window = 0.42 + 0.5 * Math.cos(x / half) + 0.08 * Math.cos(2 * x / half);
        filters[phase][tap] = (float) (window * (x == 0 ? cutoff : Math.sin(cutoff * x) / x));
      }
    }
  }

  /** Adds input samples, and returns the output samples that they complete. */
  float[] add(float[] samples) {
    if (rate == RATE) {
      return samples;
    }
    float[] in = Arrays.copyOf(waiting, waiting.length + samples.length);
    System.arraycopy(samples, 0, in, waiting.length, samples.length);
    float[] out = new float[(int) ((long) in.length * RATE / rate) + 1];
    long first = written * rate / RATE;
    int count = 0;
    int at = 0;
    while (at + 2 * half <= in.length) {
      out[count++] = dot(filters[(int) (written * rate % RATE * filters.length / RATE)], in, at);
      at = (int) (++written * rate / RATE - first);
    }
    waiting = Arrays.copyOfRange(in, at, in.length);
    return Arrays.copyOf(out, count);
  }

  float[] finish() {
    return rate == RATE ? new float[0] : add(new float[half]);
  }

  /** Keeps four sums, so that an addition need not wait for the one before. */
  private static float dot(float[] filter, float[] in, int at) {
    float a = 0;
    float b = 0;
    float c = 0;
    float d = 0;
    for (int i = 0; i < filter.length - 3; i += 4) {
      a += filter[i] * in[at + i];
      b += filter[i + 1] * in[at + i + 1];
      c += filter[i + 2] * in[at + i + 2];
      d += filter[i + 3] * in[at + i + 3];
    }
    return a + b + c + d;
  }
}
