package io.trainyard.data.item;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The shape of an item, whose numbers are in row-major order: {@code [rows, columns]}, {@code
 * [rows, columns, channels]}, or any one to four dimensions of at least 1.
 */
public record ItemShape(List<Integer> dimensions) {
  public static final int MAX_DIMENSIONS = 4;

  public ItemShape {
    dimensions = List.copyOf(dimensions);
    if (dimensions.isEmpty() || dimensions.size() > MAX_DIMENSIONS) {
      throw new IllegalArgumentException(
          "an item has one to four dimensions, not " + dimensions.size());
    }
    if (dimensions.stream().anyMatch(length -> length < 1)) {
      throw new IllegalArgumentException("every dimension is at least 1: " + dimensions);
    }
    if (numbers(dimensions) > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("an item of " + dimensions + " is too large");
    }
  }

  public static ItemShape of(Integer... dimensions) {
    return new ItemShape(List.of(dimensions));
  }

  public int size() {
    return dimensions.stream().reduce(1, (a, b) -> a * b);
  }

  public int rank() {
    return dimensions.size();
  }

  /** Returns 1 for grey pictures, 3 for colour pictures, and 0 for other items. */
  public int pictureChannels() {
    int channels = rank() == 2 ? 1 : rank() == 3 ? length(2) : 0;
    return channels == 1 || channels == 3 ? channels : 0;
  }

  public int length(int axis) {
    return dimensions.get(axis);
  }

  /** Returns a double, so that a product beyond the largest int does not overflow. */
  private static double numbers(List<Integer> dimensions) {
    return dimensions.stream().mapToDouble(Integer::doubleValue).reduce(1, (a, b) -> a * b);
  }

  @Override
  public String toString() {
    return dimensions.stream().map(String::valueOf).collect(Collectors.joining("x"));
  }
}
