package io.trainyard.engine.tuning;

import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.graph.Parameter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The dense layers behind the encoder, for one item at a time. It skips the inputs that are always
 * zero. Thread-safe.
 */
final class DenseHead {
  private final List<Parameter> parameters = new ArrayList<>();
  private final List<Dense> layers = new ArrayList<>();

  /**
   * @param first the index of its first weight
   * @param columns of the weights, for each input that it receives
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Dense(int first, int units, int width, int[] columns) {
    int row(int unit) {
      return first + unit * width;
    }

    int bias(int unit) {
      return row(units) + unit;
    }

    float[] forward(float[] values, float[] input, float lowest) {
      float[] output = new float[units];
      for (int unit = 0; unit < units; unit++) {
        float sum = values[bias(unit)];
        for (int i = 0; i < input.length; i++) {
          sum += values[row(unit) + columns[i]] * input[i];
        }
        output[unit] = Math.max(lowest, sum);
      }
      return output;
    }

    float[] backward(float[] values, float[] input, float[] error, float[] gradient) {
      float[] inputError = new float[input.length];
      for (int unit = 0; unit < units; unit++) {
        gradient[bias(unit)] += error[unit];
        for (int i = 0; error[unit] != 0 && i < input.length; i++) {
          inputError[i] += values[row(unit) + columns[i]] * error[unit];
          gradient[row(unit) + columns[i]] += input[i] * error[unit];
        }
      }
      return inputError;
    }
  }

  /** Takes the units of each layer, the last one included. */
  DenseHead(SplitEncoder encoder, List<Integer> units) {
    for (int layer = 0; layer < units.size(); layer++) {
      int width = layer == 0 ? encoder.whole().size() : units.get(layer - 1);
      int[] columns = layer == 0 ? encoder.usedInputs() : IntStream.range(0, width).toArray();
      layers.add(new Dense(Parameter.sizeOf(parameters), units.get(layer), width, columns));
      parameters.add(new Parameter("head." + layer + ".weight", units.get(layer), width));
      parameters.add(new Parameter("head." + layer + ".bias", 1, units.get(layer)));
    }
  }

  /** In DL4J's order. */
  List<Parameter> parameters() {
    return parameters;
  }

  /** Returns the input of each layer, and then the sums of the last one. */
  Deque<float[]> forward(float[] values, float[] features) {
    Deque<float[]> activations = new ArrayDeque<>(List.of(features));
    for (Dense layer : layers) {
      float lowest = activations.size() < layers.size() ? 0 : Float.NEGATIVE_INFINITY;
      activations.add(layer.forward(values, activations.getLast(), lowest));
    }
    return activations;
  }

  /**
   * Takes the result of {@link #forward} with errors in place of the sums, adds to the gradient,
   * and returns the errors of the features.
   */
  float[] backward(float[] values, Deque<float[]> activations, float[] gradient) {
    float[] error = activations.removeLast();
    for (int layer = layers.size() - 1; layer >= 0; layer--) {
      float[] input = activations.removeLast();
      error = layers.get(layer).backward(values, input, error, gradient);
      for (int i = 0; layer > 0 && i < input.length; i++) {
        error[i] = input[i] == 0 ? 0 : error[i];
      }
    }
    return error;
  }
}
