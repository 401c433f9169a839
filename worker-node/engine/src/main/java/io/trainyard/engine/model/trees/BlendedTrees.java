package io.trainyard.engine.model.trees;

import io.trainyard.data.item.Batch;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** The tree ensembles that are blended with one network. The network has the remaining weight. */
public record BlendedTrees(Map<TreeKind, TreeEnsemble> byKind) {
  public static final BlendedTrees NONE = new BlendedTrees(Map.of());

  public BlendedTrees {
    Map<TreeKind, TreeEnsemble> ordered = new EnumMap<>(TreeKind.class);
    ordered.putAll(byKind);
    byKind = Collections.unmodifiableMap(ordered);
  }

  public float networkWeight() {
    float rest = 1;
    for (TreeEnsemble trees : byKind.values()) {
      rest -= trees.weight();
    }
    return Math.max(0, rest);
  }

  /**
   * Replaces the network's outputs, with the shape (item, output), by their weighted mean with
   * those of the trees.
   */
  public float[] blendInto(float[] outputs, Batch batch) {
    if (byKind.isEmpty()) {
      return outputs;
    }
    float networkWeight = networkWeight();
    for (int i = 0; i < outputs.length; i++) {
      outputs[i] *= networkWeight;
    }
    int inputSize = batch.features().length / batch.capacity();
    for (TreeEnsemble trees : byKind.values()) {
      for (int item = 0; trees.weight() > 0 && item < batch.items(); item++) {
        float[] treeOutputs = trees.predict(batch.features(), item * inputSize);
        for (int i = 0; i < treeOutputs.length; i++) {
          outputs[item * treeOutputs.length + i] += trees.weight() * treeOutputs[i];
        }
      }
    }
    return outputs;
  }
}
