package io.trainyard.data.table;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.table.cell.ValueText;
import java.util.List;

/** Finds out how the rows of a table were prepared that an earlier version stored. */
public final class StoredTablePreparation {
  private StoredTablePreparation() {}

  /** Earlier manifests have only features, all of them numbers with a decimal point. */
  public static TablePreparation of(List<Feature> features) {
    List<InputColumn> inputs =
        features.stream().<InputColumn>map(StoredTablePreparation::toInput).toList();
    List<String> names = features.stream().map(Feature::name).toList();
    boolean header = !names.stream().allMatch(name -> name.matches("\\d+"));
    return new TablePreparation(inputs, names, header, null, null, List.of(), null, null, null);
  }

  private static InputColumn.NumberInput toInput(Feature feature) {
    return new InputColumn.NumberInput(
        feature.name(),
        NumericColumnFormat.DECIMAL_POINT,
        feature.mean(),
        feature.mean(),
        feature.deviation(),
        List.of(),
        ValueText.of(feature.mean(), NumericColumnFormat.DECIMAL_POINT),
        List.of(),
        null);
  }
}
