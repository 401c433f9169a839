package io.trainyard.simd;

import io.trainyard.simd.convolution.Conv1dLayer;
import io.trainyard.simd.convolution.Conv2dLayers;
import io.trainyard.simd.convolution.GlobalMaxPool1dLayer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;

/** Collects the layers of a {@link SimdNetwork}, from the input to the output. */
public final class SimdNetworkBuilder {
  private final FloatBuffer parameters;
  private final List<Integer> itemShape;
  private final int inputSize;
  private final List<Layer> layers = new ArrayList<>();

  /** The length of the sequence that the next layer receives. */
  private int sequenceLength;

  private boolean importanceSampling;

  /**
   * @param itemShape (features), (channels, length) or (channels, height, width)
   */
  public SimdNetworkBuilder(FloatBuffer parameters, List<Integer> itemShape) {
    this.parameters = parameters;
    this.itemShape = List.copyOf(itemShape);
    this.inputSize = itemShape.stream().reduce(1, Math::multiplyExact);
    this.sequenceLength = itemShape.get(itemShape.size() - 1);
  }

  /** Starts the network with 3x3 convolutions, each with ReLU and 2x2 max pooling. */
  public void addConv2dBlocks(List<Integer> outChannels) {
    layers.add(new Conv2dLayers(nextParameters(), itemShape, outChannels));
  }

  /** Adds an LSTM, whose output is the hidden state of each step or only of the last one. */
  public void addLstm(int hiddenSize, boolean lastStepOnly) {

    layers.add(
        new LstmLayer(
            nextParameters(),
            new LstmLayer.Shape(
                currentSize() / sequenceLength, sequenceLength, hiddenSize, lastStepOnly)));
  }

  /** Adds a convolution over time without padding, followed by ReLU. */
  public void addConv1d(int outChannels, int kernelSize, int stride) {
    Conv1dLayer.Shape shape =
        new Conv1dLayer.Shape(
            currentSize() / sequenceLength, sequenceLength, outChannels, kernelSize, stride);
    layers.add(new Conv1dLayer(nextParameters(), shape));
    sequenceLength = shape.outputLength();
  }

  public void addGlobalMaxPool1d() {
    layers.add(new GlobalMaxPool1dLayer(currentSize() / sequenceLength, sequenceLength));
  }

  /** Starts the network with a {@link RepeatLayer}. */
  public void addRepeat(int repeats) {
    layers.add(new RepeatLayer(inputSize, repeats));
  }

  /**
   * Adds a weight and a bias for each value.
   *
   * @param decays whether weight decay applies to these weights
   */
  public void addScale(boolean decays) {
    layers.add(new ScaleLayer(nextParameters(), currentSize(), decays));
  }

  /** Adds an activation, which must follow a scale layer or a dense layer without ReLU. */
  public void addActivation(SmoothActivation activation) {
    layers.add(new ActivationLayer(currentSize(), activation));
  }

  public void addDense(int outputSize, boolean relu) {
    layers.add(new DenseLayer(nextParameters(), currentSize(), outputSize, relu));
  }

  public void addDropout(double keepProbability) {
    layers.add(new DropoutLayer(currentSize(), keepProbability, layers.size()));
  }

  /** Lets only some items take part in the backward pass; see {@link BatchImportanceSampling}. */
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
