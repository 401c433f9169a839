package io.trainyard.engine.model;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.engine.network.LayerMemory;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.engine.network.TensorShape;
import io.trainyard.engine.probe.LayerObserver;
import io.trainyard.engine.probe.ProbeSize;
import io.trainyard.engine.vectors.SharedThreads;
import io.trainyard.simd.Activation;
import io.trainyard.simd.SimdNetwork;
import io.trainyard.simd.SimdNetworkBuilder;
import io.trainyard.simd.featuremap.Pool2d;
import io.trainyard.simd.featuremap.convolution.Conv2d;
import java.nio.FloatBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the description of a network into the layers of module simd. It fuses a layer with the
 * pooling and the ReLU after it where the fast path can.
 */
final class SimdLayers {
  private final SimdNetworkBuilder builder;
  private final int normalizedItems;
  private final @Nullable LayerObserver observer;
  private final boolean fuses;
  private final Deque<NetworkLayer> remaining;

  private SimdLayers(
      SimdNetworkBuilder builder,
      int normalizedItems,
      @Nullable LayerObserver observer,
      boolean fuses,
      List<NetworkLayer> layers) {
    this.builder = builder;
    this.normalizedItems = normalizedItems;
    this.observer = observer;
    this.fuses = fuses;
    this.remaining = new ArrayDeque<>(layers);
  }

  /** Returns a builder that has all layers. The target applies the activation of the last. */
  static SimdNetworkBuilder of(NetworkDescription network, FloatBuffer parameters) {
    SimdNetworkBuilder builder = new SimdNetworkBuilder(parameters, network.input().dimensions());
    List<NetworkLayer> layers = network.layers();
    List<Integer> blocks = fusedBlocks(layers);
    if (!blocks.isEmpty()) {
      builder.addFusedConv2dBlocks(blocks);
    }
    new SimdLayers(
            builder,
            LayerMemory.normalizedItems(network),
            /* observer= */ null,
            /* fuses= */ true,
            layers.subList(3 * blocks.size(), layers.size()))
        .addAll();
    builder.flatten();
    return builder;
  }

  /** Returns the network without dropout, which shows the outputs of its layers to an observer. */
  static SimdNetwork observed(
      NetworkDescription network, FloatBuffer parameters, LayerObserver observer) {
    SimdNetworkBuilder builder = new SimdNetworkBuilder(parameters, network.input().dimensions());
    boolean fuses = ProbeSize.of(network, 1).fuses();
    new SimdLayers(builder, LayerMemory.normalizedItems(network), observer, fuses, network.layers())
        .addAll();
    builder.flatten();
    return builder.build(SharedThreads.INSTANCE);
  }

  /**
   * Returns the filters of each convolution, if all are 3x3 without padding and have a ReLU and 2x2
   * max pooling. Such a network has a faster backward pass.
   */
  private static List<Integer> fusedBlocks(List<NetworkLayer> layers) {
    List<LayerSpec> specs = layers.stream().map(NetworkLayer::spec).toList();
    List<Integer> filters = new ArrayList<>();
    int next = 0;
    while (next + 3 < specs.size() && layers.get(next).input().isPicture()) {
      int count = layers.get(next).output().channels();
      if (!specs
          .subList(next, next + 3)
          .equals(
              List.of(
                  new LayerSpec.Conv(count, 3, 1, 0),
                  LayerSpec.Activation.RELU,
                  new LayerSpec.Pool(true, 2, 2)))) {
        break;
      }
      filters.add(count);
      next += 3;
    }
    boolean flattens =
        specs.stream()
            .skip(next)
            .dropWhile(LayerSpec.Dropout.class::isInstance)
            .findFirst()
            .filter(spec -> spec instanceof LayerSpec.Dense || spec instanceof LayerSpec.Flatten)
            .isPresent();
    return flattens ? filters : List.of();
  }

  private void addAll() {
    while (!remaining.isEmpty()) {
      List<NetworkLayer> before = List.copyOf(remaining);
      NetworkLayer layer = remaining.remove();
      layer.convolution().ifPresentOrElse(convolution -> add(layer, convolution), () -> add(layer));
      if (observer != null) {
        builder.addObserver(observer.after(before.subList(0, before.size() - remaining.size())));
      }
    }
  }

  private void add(NetworkLayer layer) {
    LayerSpec spec = layer.spec();
    switch (spec) {
      case LayerSpec.Dense dense -> builder.addDense(dense.units(), takesRelu());
      case LayerSpec.BatchNorm _ -> builder.addBatchNorm(normalizedItems, takesRelu());
      case LayerSpec.Residual _ ->
          builder.addResidual(
              () -> addBranch(layer.body()), () -> addBranch(layer.shortcut()), takesRelu());
      case LayerSpec.Lstm lstm -> builder.addLstm(lstm.units(), layer.output().isVector());
      case LayerSpec.Scale _ -> builder.addScale(layer.training().decays());
      default -> addWithoutParameters(spec, layer.input());
    }
  }

  private void addWithoutParameters(LayerSpec spec, TensorShape input) {
    switch (spec) {
      case LayerSpec.Activation activation ->
          builder.addActivation(Activation.valueOf(activation.name()));
      case LayerSpec.Dropout dropout -> {
        if (observer == null) {
          builder.addDropout(1 - dropout.rate());
        }
      }
      case LayerSpec.Pool pool -> builder.addPool2d(window(pool));
      case LayerSpec.GlobalPool pool when input.isPicture() -> {
        builder.addPool2d(new Pool2d(pool.max(), input.height(), input.width(), 1));
        builder.flatten();
      }
      case LayerSpec.GlobalPool _ -> builder.addGlobalMaxPool1d();
      case LayerSpec.Repeat repeat -> builder.addRepeat(repeat.copies());
      case LayerSpec.Flatten _ -> builder.flatten();
      default -> throw new IllegalArgumentException("the fast path has no " + spec.keyword());
    }
  }

  private void add(NetworkLayer layer, LayerSpec.Conv convolution) {
    if (layer.input().isSequence()) {
      // Its ReLU is always fused.
      remaining.remove();
      builder.addConv1d(convolution.filters(), convolution.size(), convolution.stride());
      return;
    }
    boolean relu = takesRelu();
    Pool2d window = null;
    // A ReLU gives the same before and after max pooling, but not average pooling.
    if (fuses
        && !remaining.isEmpty()
        && remaining.element().spec() instanceof LayerSpec.Pool pool
        && (pool.max() || !relu)) {
      window = window(pool);
      remaining.remove();
      relu |= takesRelu();
    }
    builder.addConv2d(
        new Conv2d(
            convolution.filters(),
            convolution.size(),
            convolution.stride(),
            convolution.padding(),
            layer.parameter("bias").isPresent()),
        window,
        relu,
        layer.parameters().get(0).isTrained());
  }

  private void addBranch(List<NetworkLayer> layers) {
    new SimdLayers(builder, normalizedItems, observer, fuses, layers).addAll();
  }

  /** Removes the next layer if it is a ReLU that may be fused. */
  private boolean takesRelu() {
    boolean relu =
        fuses && !remaining.isEmpty() && remaining.element().spec() == LayerSpec.Activation.RELU;
    if (relu) {
      remaining.remove();
    }
    return relu;
  }

  private static Pool2d window(LayerSpec.Pool pool) {
    return new Pool2d(pool.max(), pool.size(), pool.size(), pool.stride());
  }
}
