package io.trainyard.engine.encoder;

import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.util.Arrays;

/**
 * The embedding of a fine-tuned model: a frozen one with LoRA adapters. No worker stores its
 * results.
 */
public record AdaptedEmbedding(Embedding frozen, LoraAdapters adapters) implements Embedding {
  @Override
  public void check(ItemShape item) {
    frozen.check(item);
  }

  @Override
  public int size() {
    return frozen.size();
  }

  @Override
  public String id() {
    return frozen.id() + "/adapted/" + Arrays.hashCode(adapters.values().toArray());
  }

  @Override
  public int itemsPerJob() {
    return frozen.itemsPerJob();
  }

  @Override
  public double gigaflopsPerItem() {
    return frozen.gigaflopsPerItem();
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    return frozen.open(weights.with(adapters));
  }
}
