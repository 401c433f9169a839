package io.trainyard.engine.diagnosis;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerSpec.Activation;
import io.trainyard.contract.internal.layers.LayerSpec.BatchNorm;
import io.trainyard.contract.internal.layers.LayerSpec.Conv;
import io.trainyard.contract.internal.layers.LayerSpec.Dense;
import io.trainyard.contract.internal.layers.LayerSpec.Dropout;
import io.trainyard.contract.internal.layers.LayerSpec.Pool;
import io.trainyard.contract.internal.layers.LayerSpec.Residual;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes the hidden layers of a network so that the gradient reaches all of them. */
final class LayerRepairs {
  static final int MIN_UNITS = 32;

  private LayerRepairs() {}

  static List<LayerSpec> withRelu(List<LayerSpec> layers) {
    return replaced(
        layers,
        (before, layer) ->
            Stream.of(
                layer == Activation.SIGMOID || layer == Activation.TANH ? Activation.RELU : layer));
  }

  /** Batch norm centres the input of an activation, so that each unit is active for some items. */
  static List<LayerSpec> normalised(List<LayerSpec> layers) {
    return replaced(
        layers,
        (before, layer) ->
            layer instanceof Activation
                    && (before instanceof Dense || before instanceof Conv || before instanceof Pool)
                ? Stream.of(new BatchNorm(), layer)
                : Stream.of(layer));
  }

  static List<LayerSpec> withDropoutUpTo(double most, List<LayerSpec> layers) {
    return replaced(
        layers,
        (before, layer) ->
            Stream.of(layer instanceof Dropout it && it.rate() > most ? new Dropout(most) : layer));
  }

  static List<LayerSpec> widened(List<LayerSpec> layers) {
    return replaced(layers, (before, layer) -> Stream.of(widened(layer)));
  }

  private static LayerSpec widened(LayerSpec layer) {
    if (layer instanceof Conv conv) {
      return new Conv(
          Math.max(MIN_UNITS, conv.filters()), conv.size(), conv.stride(), conv.padding());
    }
    return layer instanceof Dense dense ? new Dense(Math.max(MIN_UNITS, dense.units())) : layer;
  }

  /** The change gets the layer before, which is the layer itself for the first one. */
  private static List<LayerSpec> replaced(
      List<LayerSpec> layers, BiFunction<LayerSpec, LayerSpec, Stream<LayerSpec>> change) {
    return IntStream.range(0, layers.size())
        .boxed()
        .flatMap(i ->
            layers.get(i) instanceof Residual block
                ? Stream.<LayerSpec>of(new Residual(replaced(block.layers(), change)))
                : change.apply(layers.get(Math.max(0, i - 1)), layers.get(i)))
        .toList();
  }
}
