package io.trainyard.engine.encoder.signal;

import io.trainyard.engine.graph.OnnxGraph;
import java.util.List;

/**
 * Adds a simple embedding of sounds to a graph: the mean, the standard deviation and the mean
 * absolute change over time of each band of a {@link LogMelSpectrogram}.
 */
public record BandStatistics(OnnxGraph graph) {
  public static final int SIZE = 3 * LogMelSpectrogram.BANDS;

  /**
   * Turns (clips, bands, frames) into (clips, 3 * bands). The constants give each statistic about a
   * mean of 0 and a deviation of 1 in everyday sounds.
   */
  public String of(String spectrogram) {
    String mean = overTime(spectrogram);
    String centred = graph.apply("Sub", spectrogram, mean);
    String deviation = graph.apply("Sqrt", overTime(graph.apply("Mul", centred, centred)));
    String change =
        overTime(
            graph.apply(
                "Abs",
                graph.apply(
                    "Sub",
                    graph.slice(spectrogram, 2, 1, Integer.MAX_VALUE),
                    graph.slice(spectrogram, 2, 0, -1))));
    List<String> parts =
        List.of(
            standardize(mean, 0.2, 0.4),
            standardize(deviation, 0.25, 0.15),
            standardize(change, 0.085, 0.035));
    return graph.apply("Flatten", graph.concat(1, parts));
  }

  private String overTime(String spectrogram) {
    return graph.apply("ReduceMean", spectrogram, graph.integers(2));
  }

  private String standardize(String values, double mean, double deviation) {
    String centred = graph.apply("Sub", values, graph.scalar(mean));
    return graph.apply("Div", centred, graph.scalar(deviation));
  }
}
