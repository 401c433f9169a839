package io.trainyard.engine.model;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.novelty.NoveltyDetector;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A model that is loaded for inference. */
public sealed interface PredictingModel permits TrainedModel, HeapModel {
  ModelProvenance provenance();

  /**
   * Returns the novelty detector. It is null for checkpoints, for models of older versions, and if
   * there were too few items.
   */
  @Nullable NoveltyDetector familiarity();

  /** Returns the LoRA adapters, or null if the encoder is not fine-tuned. */
  @Nullable LoraAdapters adapters();

  /** Returns the parameters of the first network, without copying them. */
  FloatArray firstParameters();

  /** Returns how many items go through the network together, which is fewer for large items. */
  int batchSize();

  /**
   * Returns the calibrated outputs of each item, such as its class probabilities.
   *
   * @param items the network's input for each item, in the order in which items are stored
   * @throws IllegalArgumentException if an item has the wrong size
   */
  float[][] predict(List<float[]> items);

  /**
   * Returns the outputs of the first network's layers for one item, by the name of the layer and
   * with the channels first. Those of the output layer are logits. A layer is missing if the fast
   * path must fuse it with the next, see {@link ProbeSize#fuses}, as it must with a convolution
   * over time.
   *
   * @param item as for {@link #predict}
   */
  Map<String, float[]> layerOutputs(float[] item);

  /** Frees native memory at once. A model that had any cannot be used afterwards. */
  default void release() {}
}
