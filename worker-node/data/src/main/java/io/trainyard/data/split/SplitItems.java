package io.trainyard.data.split;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItems;
import java.util.List;
import java.util.function.Function;

/** The staged items of an upload, once their splits are chosen. */
public record SplitItems(ItemStaging staging, SplitChoice choice, Arrangement arrangement) {
  /** What a preview shows of the items; see {@link ParsedDataset}. */
  public record Preview(
      List<Feature> features,
      List<String> columns,
      List<ItemSample> rows,
      List<ColumnPreview> tableColumns) {
    public static final Preview NONE = new Preview(List.of(), List.of(), List.of(), List.of());
  }

  /** The items that were split, which a preparation is fitted to. */
  public StagedItems training() {
    return choice.pool().training();
  }

  public SplitAssignment splits() {
    return arrangement.splits();
  }

  /** Closing the result closes the staging. */
  public ParsedDataset toDataset(
      String kind,
      Function<StagedItems, IndexedItems> items,
      Preparation preparation,
      Preview preview,
      List<String> warnings) {
    return new ParsedDataset(
        kind,
        items.apply(training()),
        choice.pool().validation().map(items),
        choice.pool().test().map(items),
        choice.previewBalance(splits()),
        preview.features(),
        preview.columns(),
        preview.rows(),
        staging.faults().count(),
        staging.faults().first(),
        warnings,
        preparation,
        preview.tableColumns(),
        arrangement,
        staging);
  }
}
