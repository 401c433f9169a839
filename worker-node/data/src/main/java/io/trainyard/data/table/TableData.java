package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.table.predict.TableItemPreparer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A table, or texts with their classes.
 *
 * @param features as its dataset stores them, one for each number of an item; none for a model
 */
public record TableData(TablePreparation table, List<Feature> features) implements DataKind {

  private static final int MAX_VALUES = 50;
  private static final int FLOAT_DIGITS = 6;
  private static final long DAY_SECONDS = 24 * 60 * 60;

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
    float[] numbers = item.floats();
    List<String> values =
        IntStream.range(0, Math.min(MAX_VALUES, numbers.length))
            .mapToObj(i -> formatNumber(original(features.get(i), numbers[i])))
            .toList();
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

  /**
   * Derives the preparation of a table that an earlier version stored. Its manifest has only
   * features, all of them numbers with a decimal point.
   */
  public static TablePreparation preparationOf(List<Feature> features) {
    List<InputColumn> inputs = features.stream().<InputColumn>map(TableData::toInput).toList();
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

  @Override
  public Map<String, String> restoredCells(StoredItem item) {
    float[] numbers = item.floats();
    Map<String, String> cells = new LinkedHashMap<>();
    int at = 0;
    for (InputColumn input : table.inputs().stream().limit(ItemOrigin.MAX_CELLS).toList()) {
      cells.put(input.name(), cell(input, numbers, at));
      at += input.size();
    }
    return cells;
  }

  /** A word that had no number of its own is lost, and shown as an empty cell. */
  private static String cell(InputColumn input, float[] numbers, int at) {
    if (input instanceof InputColumn.NumberInput number) {
      int flag = number.derived().indexOf(DerivedInput.GAP);
      return flag >= 0 && numbers[at + 1 + flag] > 0
          ? ""
          : text(original(number.features().get(0), numbers[at]), number.syntax());
    }
    List<String> values = ((InputColumn.CategoryInput) input).values();
    return IntStream.range(0, values.size())
        .filter(value -> numbers[at + value] > 0)
        .mapToObj(values::get)
        .findFirst()
        .orElse("");
  }

  private static String text(double value, NumericColumnFormat syntax) {
    return switch (syntax) {
      case DECIMAL_POINT, DECIMAL_COMMA -> Words.number(value, FLOAT_DIGITS);
      case YES_NO -> value >= 0.5 ? "yes" : "no";
      case TIME -> ValueText.of(Math.rint(value), syntax);
      // A float does not hold the seconds of a date, so midnight may come back as 23:59.
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST ->
          ValueText.of(Math.floor(value / DAY_SECONDS + 0.01) * DAY_SECONDS, syntax);
    };
  }

  /**
   * Returns the original value without the decimals that the stored float cannot hold, which would
   * turn 0 into a tiny number.
   */
  private static double original(Feature feature, float stored) {
    double held = Math.ulp(stored) * feature.deviation();
    double unit = Math.pow(10, Math.ceil(Math.log10(held)));
    return Math.rint(feature.value(stored) / unit) * unit;
  }

  /** Rounds to five digits, which are enough for a sample. */
  private static String formatNumber(double value) {
    String text = String.format(Locale.ROOT, "%.5g", value);
    double rounded = Double.parseDouble(text);
    return rounded == Math.rint(rounded) && Math.abs(rounded) < 1e6
        ? String.valueOf((long) rounded)
        : String.valueOf(rounded);
  }
}
