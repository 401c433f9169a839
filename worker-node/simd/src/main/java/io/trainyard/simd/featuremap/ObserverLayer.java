package io.trainyard.simd.featuremap;

import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.Matrix;

/** Shows each item of a forward pass to an observer, on the calling thread, and changes nothing. */
public record ObserverLayer(int outputSize, int channelStep, int positionStep, Observer observer)
    implements Layer {

  /** Receives one item, whose array is valid only during the call. */
  @FunctionalInterface
  public interface Observer {
    /**
     * A channel's value at a pixel or time step is at {@code channel * channelStep + position *
     * positionStep}.
     */
    void accept(float[] item, int channelStep, int positionStep);
  }

  @Override
  public long heapFloats(int batchSize) {
    return 0;
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    for (int item = 0; item < pass.batchSize(); item++) {
      observer.accept(input.row(item), channelStep, positionStep);
    }
    return input;
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    return gradOutput;
  }
}
