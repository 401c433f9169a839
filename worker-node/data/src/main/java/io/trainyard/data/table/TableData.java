package io.trainyard.data.table;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.table.predict.TableItemPreparer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A table, or texts with their classes.
 *
 * @param features as its dataset stores them, one for each number of an item; none for a model
 */
public record TableData(TablePreparation table, List<Feature> features) implements DataKind {
  @Override
  public DatasetKind kind() {
    return DatasetKind.TABLE;
  }

  @Override
  public List<String> columns() {
    return features.stream().map(Feature::name).toList();
  }

  @Override
  public ItemSample sample(String label, StoredItem item, int pictureSide) {
    List<String> values = StoredCells.values(features, item.floats());
    if (table.texts().isEmpty()) {
      return ItemSample.row(label, values);
    }
    return withTexts(label, new ArrayList<>(values), item.texts());
  }

  /** Adds the texts, and shows their lengths as people count them. */
  private ItemSample withTexts(String label, List<String> values, List<String> texts) {
    Map<String, String> byColumn = new LinkedHashMap<>();
    for (int i = 0; i < texts.size(); i++) {
      String text = texts.get(i);
      byColumn.put(table.texts().get(i).name(), text);
      int lengthAt = table.itemSize() - texts.size() + i;
      if (lengthAt < values.size()) {
        values.set(lengthAt, Integer.toString(text.codePointCount(0, text.length())));
      }
    }
    return new ItemSample(label, null, values, byColumn, null, null, null, null, null, null);
  }

  @Override
  public Map<String, String> restoredCells(StoredItem item) {
    return StoredCells.of(table, item.floats());
  }

  @Override
  public Optional<String> importFault(DatasetManifest manifest) {
    boolean fits =
        table.texts().isEmpty()
            || (table.itemSize() == manifest.itemSize()
                && manifest.numberFormat() == NumberFormat.FLOAT
                && table.texts().stream().allMatch(text -> text.meanBytes() >= 0));
    return fits ? Optional.empty() : Optional.of("its items do not fit its columns of texts");
  }

  @Override
  public ItemPreparer preparer(ItemShape shape) {
    return new TableItemPreparer(table);
  }

  @Override
  public Optional<String> labelColumn() {
    return Optional.ofNullable(table.classColumn());
  }

  @Override
  public boolean prefersDecimalComma() {
    return ";".equals(table.delimiter());
  }

  @Override
  public boolean allowsEqualItems() {
    return !table.hasOnlyOneText();
  }
}
