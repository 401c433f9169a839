package io.trainyard.simd;

import io.trainyard.simd.convolution.Conv1dLayer;
import io.trainyard.simd.convolution.Conv2dLayers;
import io.trainyard.simd.convolution.GlobalMaxPool1dLayer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;

/** Collects the layers of a {@link SimdNetwork}, from the input on. */
public final class SimdNetworkBuilder {
  private final FloatBuffer parameters;
  private final List<Integer> itemShape;
  private final int inputSize;
  private final List<Layer> layers = new ArrayList<>();

  /** Of the sequence that the next layer receives. */
  private int sequenceLength;

  private boolean importanceSampling;

  /**
   * @param itemShape [numbers], [features, steps] or [channels, rows, columns]
   */
  public SimdNetworkBuilder(FloatBuffer parameters, List<Integer> itemShape) {
    this.parameters = parameters;
    this.itemShape = List.copyOf(itemShape);
    this.inputSize = itemShape.stream().reduce(1, Math::multiplyExact);
    this.sequenceLength = itemShape.get(itemShape.size() - 1);
  }

  /** Starts the network with convolutions of 3x3 pixels, each with ReLU and 2x2 max pooling. */
  public void addConv2dBlocks(List<Integer> outChannels) {
    layers.add(new Conv2dLayers(nextParameters(), itemShape, outChannels));
  }

  /**
   * Adds an LSTM without peepholes.
   *
   * @param lastStepOnly whether the output is that of the last step instead of a sequence
   */
  public void addLstm(int hiddenSize, boolean lastStepOnly) {

    layers.add(
        new LstmLayer(
            nextParameters(),
            new LstmLayer.Shape(
                currentSize() / sequenceLength, sequenceLength, hiddenSize, lastStepOnly)));
  }

  /** Adds a convolution over time without padding, with ReLU. */
  public void addConv1d(int outChannels, int kernelSize, int stride) {
    Conv1dLayer.Shape shape =
        new Conv1dLayer.Shape(
            currentSize() / sequenceLength, sequenceLength, outChannels, kernelSize, stride);
    layers.add(new Conv1dLayer(nextParameters(), shape));
    sequenceLength = shape.outputLength();
  }

  /** Keeps the largest value of each feature of a sequence. */
  public void addGlobalMaxPool1d() {
    layers.add(new GlobalMaxPool1dLayer(currentSize() / sequenceLength, sequenceLength));
  }

  /** Starts the network with copies of each input, side by side. */
  public void addRepeat(int repeats) {
    layers.add(new RepeatLayer(inputSize, repeats));
  }

  /**
   * Adds a weight and a bias for each number.
   *
   * @param decays whether the weight decay applies to these weights
   */
  public void addScale(boolean decays) {
    layers.add(new ScaleLayer(nextParameters(), currentSize(), decays));
  }

  /** Follows scales, or a dense layer without ReLU. */
  public void addActivation(SmoothActivation activation) {
    layers.add(new ActivationLayer(currentSize(), activation));
  }

  public void addDense(int outputSize, boolean relu) {
    layers.add(new DenseLayer(nextParameters(), currentSize(), outputSize, relu));
  }

  /**
   * Drops inputs of the next layer.
   *
   * @param keepProbability the share of the numbers that stay
   */
  public void addDropout(double keepProbability) {
    layers.add(new DropoutLayer(currentSize(), keepProbability, layers.size()));
  }

  /** Takes only a {@link BatchImportanceSampling} of each slice through the backward pass. */
  public void useImportanceSampling() {
    importanceSampling = true;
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
    return new SimdNetwork(parameters, inputSize, layers, importanceSampling, threads);
  }

  private LayerParameters nextParameters() {
    return new LayerParameters(parameters, layers.stream().mapToInt(Layer::parameterCount).sum());
  }

  private int currentSize() {
    return layers.isEmpty() ? inputSize : layers.get(layers.size() - 1).outputSize();
  }
}
