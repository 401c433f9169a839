package io.trainyard.node.master.predict;

import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.PredictingModel;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the most recently used models in memory. Any thread may find a model; only the thread of
 * the native libraries may change the cache.
 */
final class ModelCache {
  /** Users compare several models side by side. */
  static final int MAX_MODELS = 4;

  /** This limits all models together to 128 MB outside the heap. */
  static final long MAX_PARAMETERS = NetworkLayout.MAX_TRAINABLE_PARAMETERS;

  private final LinkedHashMap<String, PredictingModel> models =
      new LinkedHashMap<>(16, 0.75f, true);

  synchronized @Nullable PredictingModel find(String blobId) {
    return models.get(blobId);
  }

  /** Releases the least recently used models until the new one fits. */
  synchronized void evictFor(long parameters) {
    Iterator<Map.Entry<String, PredictingModel>> eldest = models.entrySet().iterator();
    while (eldest.hasNext()
        && (models.size() >= MAX_MODELS || parameters() + parameters > MAX_PARAMETERS)) {
      eldest.next().getValue().release();
      eldest.remove();
    }
  }

  synchronized void add(String blobId, PredictingModel model) {
    // The size of a checkpoint tells its parameters only roughly.
    evictFor(model.provenance().totalParameterCount());
    models.put(blobId, model);
  }

  synchronized void clear() {
    models.values().forEach(PredictingModel::release);
    models.clear();
  }

  private long parameters() {
    return models.values().stream()
        .mapToLong(model -> model.provenance().totalParameterCount())
        .sum();
  }
}
