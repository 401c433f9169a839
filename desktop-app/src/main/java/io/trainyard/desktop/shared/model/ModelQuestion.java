package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.Prediction;
import io.trainyard.desktop.shared.change.Subject;
import io.trainyard.desktop.shared.change.TriedItemFiles;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javafx.scene.image.Image;
import org.jspecify.annotations.Nullable;

/** What the user asks the models about. */
sealed interface ModelQuestion {
  /** Asks a model. Blocks. */
  Prediction ask(ModelApi api, String runId);

  /** Asks a model for a step of its explanation. Blocks. */
  Explanation explain(ModelApi api, String runId, int step);

  /** The item as one that can be added to a dataset. Blocks. */
  Subject asNewItem(TriedItemFiles files) throws IOException;

  /**
   * A picture or a sound. A background thread calls the supplier, which creates the file.
   *
   * @param detects whether it is a picture for a detector
   * @param shown that picture, upright
   */
  record FileItem(Supplier<byte[]> file, boolean detects, @Nullable Image shown)
      implements ModelQuestion {

    @Override
    public Prediction ask(ModelApi api, String runId) {
      return detects ? api.detect(runId, file.get()) : api.predict(runId, file.get());
    }

    @Override
    public Explanation explain(ModelApi api, String runId, int step) {
      return api.explain(runId, file.get(), step);
    }

    @Override
    public Subject asNewItem(TriedItemFiles files) throws IOException {
      return Subject.ofFile(files.write(file.get()));
    }
  }

  /** A row of a table, or the values of an item. */
  record Item(ItemRequest item) implements ModelQuestion {
    @Override
    public Prediction ask(ModelApi api, String runId) {
      return api.predict(runId, item);
    }

    @Override
    public Explanation explain(ModelApi api, String runId, int step) {
      return api.explain(runId, item, step);
    }

    @Override
    public Subject asNewItem(TriedItemFiles files) {
      Map<String, String> cells = new LinkedHashMap<>();
      Objects.requireNonNull(item.row())
          .forEach((name, cell) -> cells.put(name, Objects.toString(cell, "")));
      return Subject.ofRow(cells);
    }
  }
}
