package io.trainyard.engine.encoder;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.List;

/** Adds the mean, the deviation and the mean change of each band of a {@link LogMel} to a graph. */
record BandStatistics(OnnxGraph graph) {
  static final int SIZE = 3 * LogMel.BANDS;

  /** Each statistic gets about a mean of 0 and a deviation of 1 in everyday sounds. */
  String of(String bands) {
    String mean = overTime(bands);
    String centred = apply("Sub", bands, mean);
    String deviation = apply("Sqrt", overTime(apply("Mul", centred, centred)));
    String change =
        overTime(
            apply("Abs", apply("Sub", frames(bands, 1, Integer.MAX_VALUE), frames(bands, 0, -1))));
    List<String> parts =
        List.of(
            scaled(mean, 0.2, 0.4), scaled(deviation, 0.25, 0.15), scaled(change, 0.085, 0.035));
    return apply("Flatten", graph.add("Concat", parts, OnnxAttribute.of("axis", 1)));
  }

  private String overTime(String bands) {
    return apply("ReduceMean", bands, graph.integers(2));
  }

  private String frames(String bands, long from, long to) {
    return apply("Slice", bands, graph.integers(from), graph.integers(to), graph.integers(2));
  }

  private String scaled(String values, double mean, double deviation) {
    String centred = apply("Sub", values, graph.floats(List.of(), (float) mean));
    return apply("Div", centred, graph.floats(List.of(), (float) deviation));
  }

  private String apply(String operator, String... inputs) {
    return graph.add(operator, List.of(inputs));
  }
}
