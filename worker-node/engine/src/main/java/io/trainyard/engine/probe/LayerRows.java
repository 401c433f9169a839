package io.trainyard.engine.probe;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.model.LayerView;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.simd.transformer.LoraLinear;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a run's table of layers, whose names its statistics use. With fine-tuning, the LoRA
 * adapters of each block of the encoder are a row before those of the head.
 *
 * @param network the description without the hyperparameter {@code dropout}
 * @param tuned the encoder that is fine-tuned; null for none
 */
public record LayerRows(NetworkDescription network, @Nullable Encoder tuned) {
  private static final String LORA = "lora";

  public List<LayerView> views() {
    List<LayerView> rows = new ArrayList<>();
    for (int size : adapterSizes()) {
      List<Integer> width = List.of(Objects.requireNonNull(tuned).embeddingSize());
      String text = LORA + " rank " + LoraLinear.RANK;
      rows.add(
          new LayerView(
              LORA + (rows.size() + 1), LORA, text, null, null, false, width, size, size));
    }
    rows.addAll(network.views());
    return rows;
  }

  /** Returns the weights of the rows that have any, by name. The adapters' follow the head's. */
  Map<String, LayerWeights> weights() {
    Map<String, LayerWeights> weights = new HashMap<>();
    int offset = (int) network.parameterCount();
    for (int size : adapterSizes()) {
      weights.put(LORA + (weights.size() + 1), new LayerWeights(offset, size, true));
      offset += size;
    }
    network
        .allLayers()
        .forEach(layer -> LayerWeights.of(layer).ifPresent(own -> weights.put(layer.name(), own)));
    return weights;
  }

  private List<Integer> adapterSizes() {
    return tuned == null ? List.of() : LoraAdapters.sizesOfBlocks(tuned);
  }
}
