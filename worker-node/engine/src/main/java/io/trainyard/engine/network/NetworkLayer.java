package io.trainyard.engine.network;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.model.LayerView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A layer in its place in a network.
 *
 * @param name such as {@code conv2}; the last layer is {@value #OUTPUT}, and has no activation
 * @param number its place among the layers that users can edit; null if Trainyard adds it
 * @param parameters its own, in their order
 * @param normalized whether batch norm follows, so that the scale of its weights does not matter
 * @param body the layers of a residual block
 * @param shortcut the projection of a residual block; empty for the identity
 */
public record NetworkLayer(
    String name,
    LayerSpec spec,
    @Nullable Integer number,
    TensorShape input,
    TensorShape output,
    List<NamedParameter> parameters,
    LayerTraining training,
    boolean normalized,
    List<NetworkLayer> body,
    List<NetworkLayer> shortcut) {
  public static final String OUTPUT = "output";

  public boolean isOutput() {
    return name.equals(OUTPUT);
  }

  /** Returns the tensor with a name such as {@code weight}. */
  public Optional<NamedParameter> parameter(String tensor) {
    return parameters.stream()
        .filter(known -> known.name().equals(name + "." + tensor))
        .findFirst();
  }

  /** Returns this layer, followed by those inside it, in the order of the parameters. */
  public Stream<NetworkLayer> withInnerLayers() {
    return Stream.of(List.of(this), body, shortcut).flatMap(List::stream);
  }

  public long parameterCount() {
    return parameters.stream().mapToLong(NamedParameter::size).sum();
  }

  /** Estimates the multiply-adds of its forward pass for one item. */
  public long multiplyAdds() {
    if (spec instanceof LayerSpec.BatchNorm) {
      return output.size();
    }
    return parameterCount() * (spec instanceof LayerSpec.Lstm ? input.steps() : output.positions());
  }

  /** Returns the settings of a convolution or of whitening. */
  public Optional<LayerSpec.Conv> convolution() {
    if (spec instanceof LayerSpec.Whiten whiten) {
      return Optional.of(
          new LayerSpec.Conv(output.channels(), LayerSpec.Whiten.SIZE, whiten.stride(), 0));
    }
    return spec instanceof LayerSpec.Conv convolution ? Optional.of(convolution) : Optional.empty();
  }

  LayerView view(@Nullable String block, boolean inShortcut) {
    String text =
        spec instanceof LayerSpec.Residual
            ? spec.keyword()
            : spec instanceof LayerSpec.Conv overTime && input.isSequence()
                ? "conv %d size %d stride %d"
                    .formatted(overTime.filters(), overTime.size(), overTime.stride())
                : spec.text();
    return new LayerView(
        name,
        isOutput() ? OUTPUT : spec.keyword(),
        text,
        number,
        block,
        inShortcut,
        output.dimensions(),
        parameterCount(),
        multiplyAdds());
  }
}
