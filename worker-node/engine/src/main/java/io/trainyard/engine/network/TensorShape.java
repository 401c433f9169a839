package io.trainyard.engine.network;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The shape of one item between two layers: (values), (channels, time steps) or (channels, height,
 * width).
 */
public record TensorShape(List<Integer> dimensions) {
  public TensorShape {
    dimensions = List.copyOf(dimensions);
  }

  public static TensorShape of(Integer... dimensions) {
    return new TensorShape(List.of(dimensions));
  }

  public boolean isVector() {
    return dimensions.size() == 1;
  }

  public boolean isSequence() {
    return dimensions.size() == 2;
  }

  public boolean isPicture() {
    return dimensions.size() == 3;
  }

  public int channels() {
    return dimensions.get(0);
  }

  public int steps() {
    return dimensions.get(1);
  }

  public int height() {
    return dimensions.get(1);
  }

  public int width() {
    return dimensions.get(2);
  }

  public long size() {
    return dimensions.stream().mapToLong(side -> side).reduce(1, (a, b) -> a * b);
  }

  /** Returns the number of pixels or time steps; 1 for a vector. */
  public long positions() {
    return size() / channels();
  }

  @Override
  public String toString() {
    return dimensions.stream().map(String::valueOf).collect(Collectors.joining("x"));
  }
}
