package io.trainyard.engine.network;

import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.model.LayerView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layers of a network, from the input to the output layer. Their parameters are consecutive
 * ranges of one flat array, in DL4J's order. It needs no native library.
 */
public record NetworkDescription(TensorShape input, List<NetworkLayer> layers) {
  public NetworkDescription {
    layers = List.copyOf(layers);
  }

  /** Returns all layers, with those inside residual blocks. */
  public Stream<NetworkLayer> allLayers() {
    return layers.stream().flatMap(NetworkLayer::withInnerLayers);
  }

  public List<NamedParameter> tensors() {
    return allLayers().flatMap(layer -> layer.parameters().stream()).toList();
  }

  public long parameterCount() {
    List<NamedParameter> ofOutput = layers.getLast().parameters();
    NamedParameter last = ofOutput.getLast();
    return last.offset() + last.size();
  }

  /** Counts the parameters that have an optimizer state. */
  public long trainedParameterCount() {
    return tensors().stream()
        .filter(NamedParameter::isTrained)
        .mapToLong(NamedParameter::size)
        .sum();
  }

  /** Estimates the multiply-adds of the forward pass for one item. */
  public long multiplyAdds() {
    return allLayers().mapToLong(NetworkLayer::multiplyAdds).sum();
  }

  /**
   * Throws a {@link LayerFault} if batch norm would have a single value, and so would pass on
   * nothing of it.
   */
  public void checkBatchSize(int batchSize) {
    for (NetworkLayer layer : allLayers().toList()) {
      Integer number = layer.number();
      if (number != null
          && layer.spec() instanceof LayerSpec.BatchNorm
          && batchSize * layer.input().positions() == 1) {
        throw LayerFault.NEEDS_BATCH.at(number, layer.spec().text());
      }
    }
  }

  /** Returns the output layer's shape, which is a picture only for a detector. */
  public TensorShape output() {
    return layers.getLast().output();
  }

  public boolean has(Class<? extends LayerSpec> kind) {
    return allLayers().anyMatch(layer -> kind.isInstance(layer.spec()));
  }

  /**
   * Returns the layers that users can edit. As the hyperparameter {@code layers}, they give the
   * same shapes.
   */
  public List<LayerSpec> hiddenLayers() {
    return layers.stream().filter(layer -> layer.number() != null).map(NetworkLayer::spec).toList();
  }

  /** Returns the table of layers. */
  public List<LayerView> views() {
    List<LayerView> rows = new ArrayList<>();
    for (NetworkLayer layer : layers) {
      rows.add(layer.view(null, false));
      layer.body().forEach(inner -> rows.add(inner.view(layer.name(), false)));
      layer.shortcut().forEach(inner -> rows.add(inner.view(layer.name(), true)));
    }
    return rows;
  }
}
