package io.trainyard.engine.network;

import java.util.List;

/**
 * A tensor of a layer, as a range of the network's flat parameters.
 *
 * @param name such as {@code conv1.weight}
 * @param shape in row-major order
 */
public record NamedParameter(String name, List<Integer> shape, long offset, Role role) {
  public enum Role {
    /** Weight decay applies to it, if the layer has any. */
    WEIGHT,
    /** A bias, or the gamma or beta of batch norm. */
    BIAS,
    /**
     * A running statistic of batch norm, which the forward pass changes. It has no optimizer state.
     */
    STATISTIC,
    /** It never changes, and has no optimizer state. */
    FROZEN
  }

  public NamedParameter {
    shape = List.copyOf(shape);
  }

  public long size() {
    return shape.stream().mapToLong(side -> side).reduce(1, (a, b) -> a * b);
  }

  public boolean isTrained() {
    return role == Role.WEIGHT || role == Role.BIAS;
  }
}
