package io.trainyard.desktop.kind;

import io.trainyard.client.DatasetsClient;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How the window shows the datasets of one kind of data. Its models have {@link ModelItems}. */
public interface KindView {
  /**
   * Says what one item consists of, such as "28 × 28".
   *
   * @param shape as in the manifest
   * @param columns the number of input columns of a table; null if that is not known
   */
  default String describeItem(
      Translations texts, List<Integer> shape, @Nullable Integer columns, int textColumns) {
    return shape.stream().limit(2).map(String::valueOf).collect(Collectors.joining(" × "));
  }

  /** Whether the items are examples made of the user's rows, so that their number says nothing. */
  default boolean forecasts() {
    return false;
  }

  /** Loads some items to show. Blocks. */
  default SampleList samples(DatasetsClient client, DatasetView dataset) {
    return client.samples(dataset.id());
  }

  /** Returns nothing for an item of another kind, and for one that is shown as a row of cells. */
  default Optional<ItemDrawing> drawing(ItemSample item) {
    return Optional.empty();
  }

  /** Whether a file that is added has rows or recordings, and is not one item. */
  default boolean isTable(Path file, DatasetView dataset) {
    return false;
  }

  /** Draws a file that is one item if it can, with a model of the dataset if needed. Blocks. */
  default Optional<ItemDrawing> preview(Path file, ModelsClient models, Optional<String> model)
      throws IOException {
    return Optional.empty();
  }
}
