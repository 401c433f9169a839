package io.trainyard.engine.model;

import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.novelty.NoveltyDetector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A model in memory that answers items. */
public sealed interface PredictingModel permits TrainedModel, HeapModel {
  ModelProvenance provenance();

  /** Null for checkpoints, for models of older versions, and if there were too few items. */
  @Nullable NoveltyDetector familiarity();

  /** Null unless the encoder is fine-tuned. */
  @Nullable LoraAdapters adapters();

  /** How many items go through the network together; fewer if they are large. */
  int batchSize();

  /** The calibrated answer for the numbers that the network receives for each item. */
  float[][] predict(List<float[]> items);

  /** Frees native memory at once; a model that has some cannot be used afterwards. */
  default void release() {}
}
