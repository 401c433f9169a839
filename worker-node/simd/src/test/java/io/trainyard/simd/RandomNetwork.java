package io.trainyard.simd;

import io.trainyard.simd.featuremap.FeatureMap;
import io.trainyard.simd.featuremap.Pool2d;
import io.trainyard.simd.featuremap.convolution.Conv2d;
import io.trainyard.simd.optimizer.Muon;
import io.trainyard.simd.optimizer.ParameterTensor;
import io.trainyard.simd.optimizer.ParameterTensor.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Random layers on a picture, each of which fits its input, and the tensors that they train. */
final class RandomNetwork {
  private final SplittableRandom random;
  private final int maxFilters;
  private final int normalizedItems;
  private final boolean muon;
  private final List<String> names = new ArrayList<>();
  private List<Consumer<SimdNetworkBuilder>> steps = new ArrayList<>();
  private FeatureMap map;

  final List<Integer> item;
  final List<ParameterTensor> tensors = new ArrayList<>();
  int parameterCount;

  RandomNetwork(SplittableRandom random, List<Integer> item, int maxFilters) {
    this.random = random;
    this.item = item;
    this.maxFilters = maxFilters;
    this.normalizedItems = 2 + upTo(30);
    this.muon = random.nextBoolean();
    this.map = FeatureMap.of(item.get(1), item.get(2), item.get(0));
    if (random.nextInt(4) == 0) {
      convolve(new Conv2d(upTo(maxFilters), 2, 1, 1, false), false);
    }
    for (int i = upTo(3); i > 0; i--) {
      addLayerOnPicture();
    }
    convolve(new Conv2d(upTo(maxFilters), 3, 1, 1, true), true);
    addHead();
  }

  void addTo(SimdNetworkBuilder builder) {
    steps.forEach(step -> step.accept(builder));
  }

  private void addLayerOnPicture() {
    switch (random.nextInt(8)) {
      case 0, 1 -> convolve(anyConvolution(), true);
      case 2 -> convolve(new Conv2d(upTo(maxFilters), 3, 1, upTo(2), random.nextBoolean()), true);
      case 3 -> pool(anyPool());
      case 4 -> normalize();
      case 5 -> addElementwise();
      default -> addBlockOnPicture();
    }
  }

  private Conv2d anyConvolution() {
    int padding = random.nextInt(3);
    int size = upTo(Math.min(5, Math.min(map.height(), map.width()) + 2 * padding));
    return new Conv2d(
        upTo(maxFilters), size, upTo(3), Math.min(padding, size - 1), random.nextBoolean());
  }

  private Pool2d anyPool() {
    int size = upTo(Math.min(3, Math.min(map.height(), map.width())));
    return new Pool2d(random.nextBoolean(), size, size, upTo(3));
  }

  private void convolve(Conv2d convolution, boolean trained) {
    int fanIn = map.channels() * convolution.size() * convolution.size();
    map = convolution.output(map);
    Pool2d pool = random.nextInt(3) == 0 ? anyPool() : null;
    map = pool == null ? map : pool.output(map);
    boolean relu = random.nextBoolean();
    add(convolution + " " + pool, layers -> layers.addConv2d(convolution, pool, relu, trained));
    if (trained) {
      addVector(convolution.hasBias() ? convolution.filters() : 0);
      addWeight(convolution.filters(), fanIn);
    } else {
      parameterCount += convolution.filters() * fanIn;
    }
  }

  private void pool(Pool2d pool) {
    add(pool.toString(), layers -> layers.addPool2d(pool));
    map = pool.output(map);
  }

  private void normalize() {
    boolean relu = random.nextBoolean();
    add("batchnorm " + normalizedItems, layers -> layers.addBatchNorm(normalizedItems, relu));
    addVector(2 * map.channels());
    parameterCount += 2 * map.channels();
  }

  private void addElementwise() {
    Activation activation = oneOf(Activation.values());
    add(activation.name(), layers -> layers.addActivation(activation));
    add("dropout", layers -> layers.addDropout(0.8));
  }

  private void addBlockOnPicture() {
    int filters = random.nextBoolean() ? map.channels() : upTo(maxFilters);
    int stride = upTo(2);
    boolean projects = filters != map.channels() || stride > 1;
    addBlock(
        () -> {
          convolveInBlock(new Conv2d(filters, 3, stride, 1, false));
          normalize();
        },
        projects ? () -> convolveInBlock(new Conv2d(filters, 1, stride, 0, true)) : () -> {});
  }

  private void convolveInBlock(Conv2d convolution) {
    add(convolution.toString(), layers -> layers.addConv2d(convolution, null, false, true));
    addVector(convolution.hasBias() ? convolution.filters() : 0);
    addWeight(convolution.filters(), map.channels() * convolution.size() * convolution.size());
    map = convolution.output(map);
  }

  private void addHead() {
    if (random.nextBoolean() || map.size() > 5000) {
      pool(new Pool2d(random.nextBoolean(), map.height(), map.width(), 1));
    } else {
      addDense(upTo(40));
    }
    if (random.nextBoolean()) {
      addBlock(() -> addDense(map.channels()), () -> {});
    }
    if (random.nextInt(3) == 0) {
      normalize();
    }
    addDense(upTo(12));
  }

  private void addDense(int units) {
    add("dense " + units, layers -> layers.addDense(units, false));
    addWeight(units, map.pixels() * map.channels());
    addVector(units);
    map = FeatureMap.of(1, 1, units);
  }

  private void addBlock(Runnable addBody, Runnable addShortcut) {
    FeatureMap input = map;
    Consumer<SimdNetworkBuilder> body = branch(addBody);
    map = input;
    Consumer<SimdNetworkBuilder> shortcut = branch(addShortcut);
    boolean relu = random.nextBoolean();
    add(
        "sum",
        layers ->
            layers.addResidual(() -> body.accept(layers), () -> shortcut.accept(layers), relu));
  }

  private Consumer<SimdNetworkBuilder> branch(Runnable addLayers) {
    List<Consumer<SimdNetworkBuilder>> outer = steps;
    List<Consumer<SimdNetworkBuilder>> inner = new ArrayList<>();
    names.add("branch");
    steps = inner;
    addLayers.run();
    steps = outer;
    return layers -> inner.forEach(step -> step.accept(layers));
  }

  private void addWeight(int rows, int columns) {
    Update update = muon ? oneOf(Update.values()) : Update.RULE;
    tensors.add(new ParameterTensor(parameterCount, rows, columns, true, update, Muon.RATE_FACTOR));
    parameterCount += rows * columns;
  }

  private void addVector(int size) {
    if (size > 0) {
      tensors.add(new ParameterTensor(parameterCount, 1, size, false, Update.RULE, 0));
      parameterCount += size;
    }
  }

  private void add(String name, Consumer<SimdNetworkBuilder> step) {
    names.add(name);
    steps.add(step);
  }

  private <T> T oneOf(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private int upTo(int max) {
    return random.nextInt(1, max + 1);
  }

  @Override
  public String toString() {
    return item + " " + names + (muon ? " with Muon" : "");
  }
}
