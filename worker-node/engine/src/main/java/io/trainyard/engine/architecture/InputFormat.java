package io.trainyard.engine.architecture;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.ItemShape;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The shape in which a network takes one item, without the batch dimension. */
public enum InputFormat {
  /** The shape (feature), in the order of the stored item. */
  FLAT,
  /** The shape (channel, height, width) of a picture. */
  CHANNELS_FIRST,
  /** The shape (feature, time step), in which each row of the item is one time step. */
  ROWS_AS_STEPS,
  /** The shape (channel, time step) of a recording, in the order of the stored item. */
  CHANNELS_BY_STEPS,
  /** The shape (channel, row, column) of a map of tokens, in the order of the stored item. */
  TOKEN_MAP;

  /** Returns why an item cannot have this format, or empty if it can. */
  Optional<ShapeObstacle> obstacle(ItemShape item) {
    return switch (this) {
      case FLAT, CHANNELS_BY_STEPS, TOKEN_MAP -> Optional.empty();
      case CHANNELS_FIRST ->
          item.rank() == 2 || item.rank() == 3
              ? Optional.empty()
              : Optional.of(
                  ShapeObstacle.of(
                      "it needs images: rows x columns, or rows x columns x channels.",
                      ReasonCode.MODEL_NEEDS_PICTURES));
      case ROWS_AS_STEPS ->
          item.rank() >= 2 && item.length(0) >= 2
              ? Optional.empty()
              : Optional.of(
                  ShapeObstacle.of(
                      "it reads items row by row and needs at least two rows.",
                      ReasonCode.MODEL_NEEDS_ROWS));
    };
  }

  public List<Integer> shape(ItemShape item) {
    return switch (this) {
      case FLAT -> List.of(item.size());
      case CHANNELS_BY_STEPS, TOKEN_MAP -> item.dimensions();
      case CHANNELS_FIRST ->
          List.of(item.rank() == 3 ? item.length(2) : 1, item.length(0), item.length(1));
      case ROWS_AS_STEPS -> List.of(item.size() / item.length(0), item.length(0));
    };
  }

  /** Returns, for each input of the network, the index of its value in the stored item. */
  public int[] order(ItemShape item) {
    int columns = this == CHANNELS_FIRST || this == ROWS_AS_STEPS ? shape(item).get(0) : 1;
    int rows = item.size() / columns;
    return IntStream.range(0, item.size()).map(i -> (i % rows) * columns + i / rows).toArray();
  }
}
