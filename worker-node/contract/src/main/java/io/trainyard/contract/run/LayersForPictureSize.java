package io.trainyard.contract.run;

import java.util.List;
import java.util.Map;

/**
 * Fits the default layers to large pictures. With those for MNIST, nearly all parameters would be
 * in the first dense layer, and would grow with the number of pixels.
 */
final class LayersForPictureSize {
  /**
   * Each further convolution halves the sides. The first ones see most pixels, so they are thin.
   */
  private static final List<List<Integer>> FILTERS =
      List.of(List.of(32, 64, 64), List.of(16, 32, 64, 64), List.of(16, 16, 32, 64, 64));

  /** The dense layer of a CNN gets at most this many positions of each filter. */
  private static final int MAX_PLACES = 8 * 8;

  /** The least side that a convolution and its pooling can take. */
  private static final int SMALLEST_SIDE = 4;

  private static final int MAX_WEIGHTS = 10_000_000;
  private static final int MIN_UNITS = 8;

  private LayersForPictureSize() {}

  /**
   * Returns values as in {@link Hyperparameters#additional}; none for small pictures and tables.
   */
  static Map<String, Object> of(ModelType model, List<Integer> itemShape) {
    if (itemShape.size() < 2) {
      return Map.of();
    }
    return switch (model) {
      case CNN -> filters(itemShape.get(0), itemShape.get(1));
      case MLP -> units(itemShape.stream().mapToLong(side -> side).reduce(1, (a, b) -> a * b));
      case LSTM -> Map.of();
    };
  }

  private static Map<String, Object> filters(int allRows, int allColumns) {
    int rows = pooled(pooled(allRows));
    int columns = pooled(pooled(allColumns));
    int further = 0;
    while (further < FILTERS.size()
        && (long) rows * columns > MAX_PLACES
        && Math.min(rows, columns) >= SMALLEST_SIDE) {
      rows = pooled(rows);
      columns = pooled(columns);
      further++;
    }
    return further == 0
        ? Map.of()
        : Map.of(HyperparameterCatalog.FILTERS.key(), FILTERS.get(further - 1));
  }

  private static int pooled(int side) {
    return (side - 2) / 2;
  }

  private static Map<String, Object> units(long inputs) {
    List<Integer> usual = HyperparameterCatalog.UNITS.defaultOf(ModelType.MLP).orElseThrow();
    int fitting = (int) Math.max(MIN_UNITS, Long.highestOneBit(MAX_WEIGHTS / inputs));
    return fitting >= usual.get(0)
        ? Map.of()
        : Map.of(HyperparameterCatalog.UNITS.key(), List.of(fitting, usual.get(1)));
  }
}
