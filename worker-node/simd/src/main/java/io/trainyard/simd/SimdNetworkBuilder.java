package io.trainyard.simd;

import io.trainyard.simd.convolution.Conv2dLayers;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;

/** Collects the layers of a {@link SimdNetwork}, from the input on. */
public final class SimdNetworkBuilder {
  private final FloatBuffer parameters;
  private final List<Integer> itemShape;
  private final int inputs;
  private final List<Layer> layers = new ArrayList<>();

  /** Of the sequence that the next layer receives. */
  private int steps;

  private boolean samplesBackward;

  /**
   * @param itemShape [numbers], [features, steps] or [channels, rows, columns]
   */
  public SimdNetworkBuilder(FloatBuffer parameters, List<Integer> itemShape) {
    this.parameters = parameters;
    this.itemShape = List.copyOf(itemShape);
    this.inputs = itemShape.stream().reduce(1, Math::multiplyExact);
    this.steps = itemShape.get(itemShape.size() - 1);
  }

  /** Starts the network with convolutions of 3x3 pixels, each with ReLU and 2x2 max pooling. */
  public void addConv2dBlocks(List<Integer> filters) {
    layers.add(new Conv2dLayers(nextParameters(), itemShape, filters));
  }

  /**
   * Adds an LSTM without peepholes.
   *
   * @param lastOnly whether the output is that of the last step instead of a sequence
   */
  public void addLstm(int units, boolean lastOnly) {

    layers.add(
        new LstmLayer(
            nextParameters(), new LstmLayer.Shape(outputs() / steps, steps, units, lastOnly)));
  }

  /** Adds a convolution over time without padding, with ReLU. */
  public void addConv1d(int filters, int kernel, int stride) {
    Conv1dLayer.Shape shape =
        new Conv1dLayer.Shape(outputs() / steps, steps, filters, kernel, stride);
    layers.add(new Conv1dLayer(nextParameters(), shape));
    steps = shape.outputSteps();
  }

  /** Keeps the largest value of each feature of a sequence. */
  public void addGlobalMaxPool1d() {
    layers.add(new GlobalMaxPool1dLayer(outputs() / steps, steps));
  }

  /** Starts the network with copies of each input, side by side. */
  public void addRepeat(int copies) {
    layers.add(new RepeatLayer(inputs, copies));
  }

  /**
   * Adds a weight and a bias for each number.
   *
   * @param decays whether the weight decay applies to these weights
   */
  public void addScale(boolean decays) {
    layers.add(new ScaleLayer(nextParameters(), outputs(), decays));
  }

  /** Follows scales, or a dense layer without ReLU. */
  public void addActivation(SmoothActivation activation) {
    layers.add(new ActivationLayer(outputs(), activation));
  }

  public void addDense(int units, boolean relu) {
    layers.add(new DenseLayer(nextParameters(), outputs(), units, relu));
  }

  /**
   * Drops inputs of the next layer.
   *
   * @param kept the share of the numbers that stay
   */
  public void addDropout(double kept) {
    layers.add(new DropoutLayer(outputs(), kept, layers.size()));
  }

  /** Takes only a {@link BatchImportanceSampling} of each slice through the backward pass. */
  public void useImportanceSampling() {
    samplesBackward = true;
  }

  /**
   * Returns the network.
   *
   * @throws IllegalStateException if the layers do not have exactly the given parameters
   */
  public SimdNetwork build(Threads threads) {
    int used = nextParameters().offset();
    if (used != parameters.limit()) {
      throw new IllegalStateException(
          "the layers have " + used + " of " + parameters.limit() + " parameters");
    }
    return new SimdNetwork(parameters, inputs, layers, samplesBackward, threads);
  }

  private LayerParameters nextParameters() {
    return new LayerParameters(parameters, layers.stream().mapToInt(Layer::parameterCount).sum());
  }

  private int outputs() {
    return layers.isEmpty() ? inputs : layers.get(layers.size() - 1).outputSize();
  }
}
