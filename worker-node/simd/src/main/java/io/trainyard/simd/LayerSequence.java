package io.trainyard.simd;

import java.util.List;

/**
 * Layers of which each takes the output of the one before: a whole network, or a branch of a
 * residual block.
 *
 * @param needsGradInput whether a layer before these is trained. If not, the backward pass ends at
 *     the first of these that is
 */
public record LayerSequence(int inputSize, List<Layer> layers, boolean needsGradInput)
    implements Layer {
  public LayerSequence {
    layers = List.copyOf(layers);
  }

  @Override
  public int outputSize() {
    return layers.isEmpty() ? inputSize : layers.getLast().outputSize();
  }

  @Override
  public int parameterCount() {
    return layers.stream().mapToInt(Layer::parameterCount).sum();
  }

  @Override
  public long heapFloats(int batchSize) {
    return layers.stream().mapToLong(layer -> layer.heapFloats(batchSize)).sum();
  }

  @Override
  public long extraHeapFloats(int batchSize) {
    return layers.stream().mapToLong(layer -> layer.extraHeapFloats(batchSize)).sum();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    Matrix activations = input;
    for (Layer layer : layers) {
      activations = layer.forward(activations, pass);
    }
    return activations;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    int first = 0;
    while (!needsGradInput && first < layers.size() && !layers.get(first).isTrained()) {
      first++;
    }
    Matrix gradient = gradOutput;
    for (int i = layers.size() - 1; i >= first; i--) {
      gradient = layers.get(i).backward(gradient, pass, receiver);
    }
    return gradient;
  }
}
