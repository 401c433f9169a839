package io.trainyard.engine.novelty;

import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The novelty features of a recording without an encoder: for each channel, its mean, and its mean
 * absolute change at lags of 1, 2, 4 and more steps. Unlike the raw values, they hardly depend on
 * when something happens. Model files store this record under these names.
 */
public record RecordingSketch(int channels, int steps) implements NoveltyFeatures {
  /**
   * This is added before taking the logarithm of a change, so that all smaller changes look alike.
   */
  private static final float MIN_CHANGE = 0.01f;

  public RecordingSketch {
    NoveltyDetector.require(
        channels > 0 && steps > 1 && (long) channels * steps <= SeriesPreparation.MAX_VALUES);
  }

  @Override
  public int size() {
    return channels * (1 + lags().length);
  }

  @Override
  public boolean fits(ItemShape input) {
    return input.equals(ItemShape.of(channels, steps));
  }

  private int[] lags() {
    return IntStream.iterate(1, lag -> lag <= steps / 2, lag -> 2 * lag).toArray();
  }

  @Override
  public float[] of(float[] item) {
    FloatBuffer sketch = FloatBuffer.allocate(size());
    for (int first = 0; first < channels * steps; first += steps) {
      sketch.put((float) mean(first, steps, index -> item[index]));
      for (int lag : lags()) {
        double change =
            mean(first, steps - lag, index -> Math.abs(item[index + lag] - item[index]));
        sketch.put((float) StrictMath.log(change + MIN_CHANGE));
      }
    }
    return sketch.array();
  }

  private static double mean(int first, int count, IntToDoubleFunction values) {
    double sum = 0;
    for (int index = first; index < first + count; index++) {
      sum += values.applyAsDouble(index);
    }
    return sum / count;
  }

  @Override
  public String addTo(OnnxGraph graph, String items) {
    String values = graph.reshape(items, -1, channels, steps);
    List<String> parts = new ArrayList<>(List.of(graph.apply("GlobalAveragePool", values)));
    for (int lag : lags()) {
      String changes =
          graph.apply(
              "Sub", graph.slice(values, 2, lag, steps), graph.slice(values, 2, 0, steps - lag));
      String change = graph.apply("GlobalAveragePool", graph.apply("Abs", changes));
      parts.add(graph.apply("Log", graph.apply("Add", change, graph.scalar(MIN_CHANGE))));
    }
    return graph.apply("Flatten", graph.concat(2, parts));
  }
}
