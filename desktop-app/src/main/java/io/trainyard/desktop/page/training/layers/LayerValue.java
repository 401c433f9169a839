package io.trainyard.desktop.page.training.layers;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerSpec.Conv;
import io.trainyard.contract.internal.layers.LayerSpec.Dense;
import io.trainyard.contract.internal.layers.LayerSpec.Dropout;
import io.trainyard.contract.internal.layers.LayerSpec.Lstm;
import io.trainyard.contract.internal.layers.LayerSpec.Pool;
import io.trainyard.contract.internal.layers.LayerSpec.Whiten;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * A number of a layer that users can change.
 *
 * @param key that of its name in the translations
 * @param with returns the layer with another number, which need not be an allowed one
 */
record LayerValue(String key, double number, DoubleFunction<LayerSpec> with) {
  static final String RATE = "layers.value.rate";

  static List<LayerValue> of(LayerSpec layer) {
    return switch (layer) {
      case Dense dense -> List.of(whole("units", dense.units(), Dense::new));
      case Lstm lstm -> List.of(whole("units", lstm.units(), Lstm::new));
      case Conv conv -> ofConvolution(conv);
      case Pool pool -> {
        boolean usual = pool.stride() == pool.size();
        yield List.of(
            whole("size", pool.size(), n -> new Pool(pool.max(), n, usual ? n : pool.stride())),
            whole("stride", pool.stride(), n -> new Pool(pool.max(), pool.size(), n)));
      }
      case Whiten whiten -> List.of(whole("stride", whiten.stride(), Whiten::new));
      default ->
          layer instanceof Dropout dropout
              ? List.of(new LayerValue(RATE, dropout.rate(), Dropout::new))
              : List.of();
    };
  }

  /** As in the text, a padding that is the default follows the size. */
  private static List<LayerValue> ofConvolution(Conv c) {
    boolean usual = c.padding() == Conv.defaultPadding(c.size());
    IntUnaryOperator padding = size -> usual ? Conv.defaultPadding(size) : c.padding();
    return List.of(
        whole("filters", c.filters(), n -> new Conv(n, c.size(), c.stride(), c.padding())),
        whole("size", c.size(), n -> new Conv(c.filters(), n, c.stride(), padding.applyAsInt(n))),
        whole("stride", c.stride(), n -> new Conv(c.filters(), c.size(), n, c.padding())),
        whole("padding", c.padding(), n -> new Conv(c.filters(), c.size(), c.stride(), n)));
  }

  private static LayerValue whole(String name, int number, IntFunction<LayerSpec> with) {
    return new LayerValue("layers.value." + name, number, other -> with.apply((int) other));
  }
}
