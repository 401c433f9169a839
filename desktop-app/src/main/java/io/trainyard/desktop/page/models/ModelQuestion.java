package io.trainyard.desktop.page.models;

import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.Prediction;
import java.util.function.Supplier;

/** What the user asks the models about. */
sealed interface ModelQuestion {
  /** Asks a model. Blocks. */
  Prediction ask(ModelApi api, String runId);

  /**
   * A picture.
   *
   * @param file creates the image file; called on a background thread
   */
  record Picture(Supplier<byte[]> file) implements ModelQuestion {
    @Override
    public Prediction ask(ModelApi api, String runId) {
      return api.predict(runId, file.get());
    }
  }

  /** A row of a table, or the values of an item. */
  record Item(ItemRequest item) implements ModelQuestion {
    @Override
    public Prediction ask(ModelApi api, String runId) {
      return api.predict(runId, item);
    }
  }
}
