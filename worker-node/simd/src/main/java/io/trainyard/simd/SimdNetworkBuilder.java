package io.trainyard.simd;

import io.trainyard.simd.convolution.Conv1dLayer;
import io.trainyard.simd.convolution.Conv2dLayers;
import io.trainyard.simd.convolution.GlobalMaxPool1dLayer;
import io.trainyard.simd.featuremap.BatchNormLayer;
import io.trainyard.simd.featuremap.ChannelOrderLayer;
import io.trainyard.simd.featuremap.FeatureMap;
import io.trainyard.simd.featuremap.ObserverLayer;
import io.trainyard.simd.featuremap.Pool2d;
import io.trainyard.simd.featuremap.Pool2dLayer;
import io.trainyard.simd.featuremap.ResidualLayer;
import io.trainyard.simd.featuremap.convolution.Conv2d;
import io.trainyard.simd.featuremap.convolution.Conv2dLayer;
import io.trainyard.simd.optimizer.WholeGradientUpdate;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the layers of a {@link SimdNetwork}, from the input to the output. It inserts the
 * conversions to and from {@link FeatureMap}s that they need.
 */
public final class SimdNetworkBuilder {
  /**
   * Winograd's algorithm may take 64 MB. The first convolutions get it, as they have most pixels.
   */
  private static final long MAX_WINOGRAD_FLOATS = 16 << 20;

  private final FloatBuffer parameters;
  private final int inputSize;

  /** The layers of the network, or of the branch of a residual block that is being added. */
  private List<Layer> layers = new ArrayList<>();

  private int layerCount;
  private int parameterCount;
  private long winogradFloats;
  private boolean hasTrainedLayer;
  private boolean hasFeatureMaps;

  // These describe what the next layer receives. The shape has its channels first.
  private List<Integer> shape;
  private @Nullable FeatureMap map;

  private boolean importanceSampling;
  private int normalizedItems;
  private WholeGradientUpdate.@Nullable Settings wholeGradient;

  /**
   * @param itemShape (features), (channels, length) or (channels, height, width)
   */
  public SimdNetworkBuilder(FloatBuffer parameters, List<Integer> itemShape) {
    this.parameters = parameters;
    this.shape = List.copyOf(itemShape);
    this.inputSize = size();
  }

  /**
   * Starts the network with 3x3 convolutions without padding, each with ReLU and 2x2 max pooling.
   * No layer on pictures may follow.
   */
  public void addFusedConv2dBlocks(List<Integer> outChannels) {
    addFlat(new Conv2dLayers(nextParameters(), shape, outChannels));
  }

  /**
   * Adds a convolution.
   *
   * @param pool pools its output; null for none
   * @param trained false for frozen filters, which must precede all trained layers
   */
  public void addConv2d(Conv2d convolution, @Nullable Pool2d pool, boolean relu, boolean trained) {
    // Padding the few channels of a picture would multiply the columns of the product.
    FeatureMap in = channelsLast(shape.get(0) >= FeatureMap.BLOCK / 2);
    long floats = Conv2dLayer.winogradFloats(convolution, in);
    boolean winograd = winogradFloats + floats <= MAX_WINOGRAD_FLOATS;
    winogradFloats += winograd ? floats : 0;
    var options = new Conv2dLayer.Options(pool, relu, trained, hasTrainedLayer, winograd);
    add(new Conv2dLayer(nextParameters(), convolution, in, options));
    setMap(pool == null ? convolution.output(in) : pool.output(convolution.output(in)));
  }

  public void addPool2d(Pool2d pool) {
    FeatureMap in = channelsLast(true);
    add(new Pool2dLayer(pool, in));
    setMap(pool.output(in));
  }

  /**
   * Adds batch normalization of a picture's channels or of a vector's values.
   *
   * @param items the most items that share their statistics; the same for all layers
   */
  public void addBatchNorm(int items, boolean relu) {
    normalizedItems = items;
    FeatureMap in = shape.size() == 1 ? asMap() : channelsLast(true);
    add(new BatchNormLayer(nextParameters(), in, relu));
  }

  /** Adds a residual block. The two actions add the layers of its branches to this builder. */
  public void addResidual(Runnable body, Runnable shortcut, boolean relu) {
    FeatureMap inputMap = shape.size() == 3 ? channelsLast(true) : null;
    List<Integer> inputShape = shape;
    boolean needsGradInput = hasTrainedLayer;
    LayerSequence bodyLayers = branch(body, needsGradInput);
    FeatureMap output = asMap();
    shape = inputShape;
    map = inputMap;
    LayerSequence shortcutLayers = branch(shortcut, needsGradInput);
    if (!asMap().equals(output)) {
      throw new IllegalArgumentException("cannot add " + asMap() + " to " + output);
    }
    layers.add(new ResidualLayer(bodyLayers, shortcutLayers, relu));
    hasFeatureMaps = true;
  }

  private LayerSequence branch(Runnable addLayers, boolean needsGradInput) {
    List<Layer> outer = layers;
    int size = size();
    layers = new ArrayList<>();
    addLayers.run();
    LayerSequence branch = new LayerSequence(size, layers, needsGradInput);
    layers = outer;
    return branch;
  }

  /** Adds an LSTM, whose output is the hidden state of each step or only of the last one. */
  public void addLstm(int hiddenSize, boolean lastStepOnly) {
    add(
        new LstmLayer(
            nextParameters(),
            new LstmLayer.Shape(size() / steps(), steps(), hiddenSize, lastStepOnly)));
    shape = lastStepOnly ? List.of(hiddenSize) : List.of(hiddenSize, steps());
  }

  /** Adds a convolution over time without padding, followed by ReLU. */
  public void addConv1d(int outChannels, int kernelSize, int stride) {
    Conv1dLayer.Shape convolution =
        new Conv1dLayer.Shape(size() / steps(), steps(), outChannels, kernelSize, stride);
    add(new Conv1dLayer(nextParameters(), convolution));
    shape = List.of(outChannels, convolution.outputLength());
  }

  public void addGlobalMaxPool1d() {
    addFlat(new GlobalMaxPool1dLayer(size() / steps(), steps()));
  }

  /** Starts the network with a {@link RepeatLayer}. */
  public void addRepeat(int repeats) {
    addFlat(new RepeatLayer(inputSize, repeats));
  }

  /**
   * Adds a weight and a bias for each value.
   *
   * @param decays whether weight decay applies to these weights
   */
  public void addScale(boolean decays) {
    add(new ScaleLayer(nextParameters(), size(), decays));
  }

  public void addActivation(Activation activation) {
    add(new ActivationLayer(size(), activation));
  }

  public void addDense(int outputSize, boolean relu) {
    flatten();
    addFlat(new DenseLayer(nextParameters(), size(), outputSize, relu));
  }

  public void addDropout(double keepProbability) {
    add(new DropoutLayer(size(), keepProbability, layerCount));
  }

  /** Shows the output of the last layer to an observer. */
  public void addObserver(ObserverLayer.Observer observer) {
    layers.add(
        map == null
            ? new ObserverLayer(size(), size() / shape.get(0), 1, observer)
            : new ObserverLayer(size(), 1, map.stride(), observer));
  }

  /** Lets the next layers take their input as one vector, with the channels first. */
  public void flatten() {
    if (map != null && map.pixels() > 1) {
      add(ChannelOrderLayer.flatten(map));
    }
    map = null;
    shape = List.of(size());
  }

  /**
   * Lets only some items take part in the backward pass; see {@link BatchImportanceSampling}. The
   * layers of package {@code featuremap} need all items, so a network with one of them ignores
   * this.
   */
  public void useImportanceSampling() {
    importanceSampling = true;
  }

  /** Adds gradient clipping or Muon, if the settings have either. */
  public void updateWith(WholeGradientUpdate.Settings settings) {
    wholeGradient = settings.needsWholeGradient() ? settings : null;
  }

  /**
   * Returns the network.
   *
   * @throws IllegalStateException if the layers do not have exactly the given parameters
   */
  public SimdNetwork build(Threads threads) {
    if (parameterCount != parameters.limit()) {
      throw new IllegalStateException(
          "the layers have " + parameterCount + " of " + parameters.limit() + " parameters");
    }
    boolean samples = importanceSampling && !hasFeatureMaps && normalizedItems == 0;
    return new SimdNetwork(
        parameters,
        new LayerSequence(inputSize, layers, false),
        new SimdNetwork.Options(samples, normalizedItems, wholeGradient),
        threads);
  }

  private FeatureMap channelsLast(boolean padded) {
    if (map == null) {
      FeatureMap usual = FeatureMap.of(shape.get(1), shape.get(2), shape.get(0));
      map =
          padded
              ? usual
              : new FeatureMap(usual.height(), usual.width(), usual.channels(), usual.channels());
      hasFeatureMaps = true;
      add(ChannelOrderLayer.toChannelsLast(map));
    }
    return map;
  }

  /** A vector is a map of one pixel. */
  private FeatureMap asMap() {
    return map != null ? map : FeatureMap.of(1, 1, size());
  }

  private void setMap(FeatureMap output) {
    map = output;
    shape = List.of(output.channels(), output.height(), output.width());
  }

  private void addFlat(Layer layer) {
    add(layer);
    shape = List.of(layer.outputSize());
  }

  private void add(Layer layer) {
    layers.add(layer);
    layerCount++;
    parameterCount += layer.parameterCount();
    hasTrainedLayer |= layer.isTrained();
  }

  private LayerParameters nextParameters() {
    return new LayerParameters(parameters, parameterCount);
  }

  private int size() {
    return map != null ? map.size() : shape.stream().reduce(1, Math::multiplyExact);
  }

  private int steps() {
    return shape.getLast();
  }
}
