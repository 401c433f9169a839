package io.trainyard.node.master.predict;

import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.engine.encoder.AdaptedEmbedding;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.model.HeapModel;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.novelty.NoveltyDetector;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stored model that is used for predictions.
 *
 * @param familiarity null if the model has no test for unfamiliar items
 * @param batchSize how many items go through its network together
 * @param inHeap the model, if any thread can compute with it
 */
record OpenModel(
    ModelFileReference file,
    ModelProvenance provenance,
    @Nullable NoveltyDetector familiarity,
    int batchSize,
    boolean wasCached,
    @Nullable HeapModel inHeap,
    @Nullable LoraAdapters adapters) {

  /** The step in front of the network, with what fine-tuning has changed. */
  Optional<Embedding> embedding() {
    return provenance
        .embedding()
        .map(frozen -> adapters == null ? frozen : new AdaptedEmbedding(frozen, adapters));
  }

  /** Returns null if the more probable class wins. */
  @Nullable Double threshold() {
    return provenance.classes() == 2 ? file.run().annotations().threshold() : null;
  }

  Prediction toPrediction(ItemPrediction item, double milliseconds) {
    return toList(List.of(item), List.of(), milliseconds).single(0);
  }

  PredictionList toList(List<ItemPrediction> items, List<String> notes, double milliseconds) {
    return new PredictionList(
        items,
        notes,
        file.run().id(),
        file.run().annotations().name(),
        file.run().training().model(),
        file.stage(),
        file.blobId(),
        file.epoch(),
        file.iteration(),
        milliseconds,
        wasCached,
        List.of());
  }
}
