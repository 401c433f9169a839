package io.trainyard.engine.tuning;

import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.graph.Parameter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The MLP behind the encoder, for one item at a time. All layers but the last have a ReLU. It skips
 * the inputs that are always zero. Thread-safe.
 */
final class DenseHead {
  private final List<Parameter> parameters = new ArrayList<>();
  private final List<Dense> layers = new ArrayList<>();

  /**
   * A layer that computes {@code output = max(floor, weight input + bias)}. Its parameters are the
   * weight (outputSize, inputSize), followed by the bias.
   *
   * @param offset the index of its first parameter
   * @param columns for each input that it receives, the column of the weight
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Dense(int offset, int outputSize, int inputSize, int[] columns) {
    int row(int unit) {
      return offset + unit * inputSize;
    }

    int bias(int unit) {
      return row(outputSize) + unit;
    }

    float[] forward(float[] parameterValues, float[] input, float floor) {
      float[] output = new float[outputSize];
      for (int unit = 0; unit < outputSize; unit++) {
        float sum = parameterValues[bias(unit)];
        for (int i = 0; i < input.length; i++) {
          sum += parameterValues[row(unit) + columns[i]] * input[i];
        }
        output[unit] = Math.max(floor, sum);
      }
      return output;
    }

    float[] backward(float[] parameterValues, float[] input, float[] gradOutput, float[] gradient) {
      float[] gradInput = new float[input.length];
      for (int unit = 0; unit < outputSize; unit++) {
        gradient[bias(unit)] += gradOutput[unit];
        for (int i = 0; gradOutput[unit] != 0 && i < input.length; i++) {
          gradInput[i] += parameterValues[row(unit) + columns[i]] * gradOutput[unit];
          gradient[row(unit) + columns[i]] += input[i] * gradOutput[unit];
        }
      }
      return gradInput;
    }
  }

  /**
   * @param layerSizes the output size of each layer, including the last one
   */
  DenseHead(SplitEncoder encoder, List<Integer> layerSizes) {
    for (int layer = 0; layer < layerSizes.size(); layer++) {
      int inputSize = layer == 0 ? encoder.whole().size() : layerSizes.get(layer - 1);
      int[] columns = layer == 0 ? encoder.usedInputs() : IntStream.range(0, inputSize).toArray();
      layers.add(
          new Dense(Parameter.sizeOf(parameters), layerSizes.get(layer), inputSize, columns));
      parameters.add(new Parameter("head." + layer + ".weight", layerSizes.get(layer), inputSize));
      parameters.add(new Parameter("head." + layer + ".bias", 1, layerSizes.get(layer)));
    }
  }

  /** Returns the parameters in DL4J's order. */
  List<Parameter> parameters() {
    return parameters;
  }

  /** Returns the input of each layer, followed by the logits. */
  Deque<float[]> forward(float[] parameterValues, float[] features) {
    Deque<float[]> activations = new ArrayDeque<>(List.of(features));
    for (Dense layer : layers) {
      float floor = activations.size() < layers.size() ? 0 : Float.NEGATIVE_INFINITY;
      activations.add(layer.forward(parameterValues, activations.getLast(), floor));
    }
    return activations;
  }

  /**
   * Adds to the gradient of the parameters, and returns that of the features.
   *
   * @param activations the result of {@link #forward}, with the logits replaced by their gradient
   */
  float[] backward(float[] parameterValues, Deque<float[]> activations, float[] gradient) {
    float[] gradOutput = activations.removeLast();
    for (int layer = layers.size() - 1; layer >= 0; layer--) {
      float[] input = activations.removeLast();
      gradOutput = layers.get(layer).backward(parameterValues, input, gradOutput, gradient);
      // This is the backward pass of the ReLU that produced the input.
      for (int i = 0; layer > 0 && i < input.length; i++) {
        gradOutput[i] = input[i] == 0 ? 0 : gradOutput[i];
      }
    }
    return gradOutput;
  }
}
