package io.trainyard.engine.encoder.signal;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.List;

/** Adds Whisper's log-mel spectrogram to a graph: 80 bands for each 10 ms. */
public record LogMelSpectrogram(OnnxGraph graph) {
  public static final int BANDS = 80;

  private static final int WINDOW_LENGTH = 400;
  private static final int HOP_LENGTH = 160;
  private static final int BINS = WINDOW_LENGTH / 2 + 1;

  /** Slaney's mel scale is linear up to this frequency, and logarithmic above it. */
  private static final double KNEE_HERTZ = 1000;

  private static final double KNEE_MELS = 15;
  private static final double LOG_STEP = StrictMath.log(6.4) / 27;

  /** Turns (clips, samples) into (clips, bands, frames), with values from about -1 to 1. */
  public String of(String clips) {
    // Less padding at the end leaves out the last frame, as the publisher does.
    String padded =
        graph.add(
            "Pad",
            List.of(
                graph.apply("Unsqueeze", clips, graph.integers(1)),
                graph.integers(0, 0, WINDOW_LENGTH / 2, 0, 0, WINDOW_LENGTH / 2 - HOP_LENGTH)),
            OnnxAttribute.of("mode", "reflect"));
    // A convolution computes the Fourier transform, because not every runtime has the operator
    // STFT.
    String parts =
        graph.add(
            "Conv",
            List.of(padded, graph.floats(List.of(2 * BINS, 1, WINDOW_LENGTH), fourierKernels())),
            OnnxAttribute.of("strides", new long[] {HOP_LENGTH}));
    String filters = graph.floats(List.of(BANDS, 2 * BINS), melFilters());
    return toLogScale(graph.apply("MatMul", filters, graph.apply("Mul", parts, parts)));
  }

  /** Takes the logarithm, and clamps it at 80 dB below the loudest value of each clip. */
  private String toLogScale(String power) {
    String log = graph.apply("Log", graph.apply("Max", power, graph.scalar(1e-10)));
    String bels = graph.apply("Div", log, graph.scalar(StrictMath.log(10)));
    String floor =
        graph.apply("Sub", graph.apply("ReduceMax", bels, graph.integers(1, 2)), graph.scalar(8));
    return graph.apply(
        "Div",
        graph.apply("Add", graph.apply("Max", bels, floor), graph.scalar(4)),
        graph.scalar(4));
  }

  /** Returns the cosines and then the sines under a Hann window, as (2 * BINS, WINDOW_LENGTH). */
  private static float[] fourierKernels() {
    float[] kernels = new float[2 * BINS * WINDOW_LENGTH];
    for (int bin = 0; bin < BINS; bin++) {
      for (int at = 0; at < WINDOW_LENGTH; at++) {
        double angle = 2 * Math.PI * at / WINDOW_LENGTH;
        double hann = (1 - StrictMath.cos(angle)) / 2;
        kernels[bin * WINDOW_LENGTH + at] = (float) (hann * StrictMath.cos(bin * angle));
        kernels[(BINS + bin) * WINDOW_LENGTH + at] = (float) (hann * StrictMath.sin(bin * angle));
      }
    }
    return kernels;
  }

  /**
   * Returns triangular filters of equal area, as (BANDS, 2 * BINS). Each weight occurs twice, to
   * add the squares of the real and the imaginary part.
   */
  private static float[] melFilters() {
    float[] filters = new float[BANDS * 2 * BINS];
    for (int band = 0; band < BANDS; band++) {
      double low = edge(band);
      double peak = edge(band + 1);
      double high = edge(band + 2);
      for (int bin = 0; bin < 2 * BINS; bin++) {
        double hertz = (double) (bin % BINS) * SoundPreparation.RATE / WINDOW_LENGTH;
        double height = Math.min((hertz - low) / (peak - low), (high - hertz) / (high - peak));
        filters[band * 2 * BINS + bin] = (float) (Math.max(0, height) * 2 / (high - low));
      }
    }
    return filters;
  }

  /**
   * Returns an edge of the filters in hertz. They are evenly spaced in mels up to half the rate.
   */
  private static double edge(int index) {
    double top = KNEE_MELS + StrictMath.log(SoundPreparation.RATE / 2.0 / KNEE_HERTZ) / LOG_STEP;
    double mels = top * index / (BANDS + 1);
    return mels < KNEE_MELS
        ? KNEE_HERTZ * mels / KNEE_MELS
        : KNEE_HERTZ * StrictMath.exp(LOG_STEP * (mels - KNEE_MELS));
  }
}
