package io.trainyard.desktop.kind.table;

import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Tables, whose items are shown as rows of cells. */
public final class TableKindView implements KindView {
  private static final int SAMPLE_ROWS = 5;

  @Override
  public String describeItem(
      Translations texts, List<Integer> shape, @Nullable Integer columns, int textColumns) {
    // Both the columns and the numbers of an item include one for each text.
    int numbers = (columns == null ? shape.get(0) : columns) - textColumns;
    if (textColumns == 0) {
      return texts.get("datasets.numbers", numbers);
    }
    String sentences = texts.get("datasets.texts", textColumns);
    return numbers == 0 ? sentences : texts.get("datasets.numbers", numbers) + " + " + sentences;
  }

  @Override
  public SampleList samples(DatasetsClient client, DatasetView dataset) {
    // Only items that are asked for by position come with their cells.
    long rows = Math.min(SAMPLE_ROWS, dataset.trainingItems());
    return client.items(dataset.id(), "training", LongStream.range(0, rows).boxed().toList());
  }

  @Override
  public boolean isTable(Path file, DatasetView dataset) {
    boolean oneText = dataset.textColumns().size() == 1 && dataset.itemShape().equals(List.of(1));
    return !(oneText && file.toString().toLowerCase(Locale.ROOT).endsWith(".txt"));
  }
}
