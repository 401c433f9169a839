package io.trainyard.engine.table.export;

import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.data.table.cell.CategoryCells;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The strings that a categorical column recognises, each with the index of its category. ONNX
 * compares strings exactly, so the usual spellings are listed. The parser that read the training
 * data decides what each means.
 */
@SuppressWarnings("ArrayRecordComponent")
record CategoryKeys(List<String> keys, long[] indices) {
  /** The strings that Python's libraries and people write for a missing value. */
  private static final List<String> GAPS = List.of("", "nan", "NaN", "NA", "None", "null");

  static CategoryKeys of(CategoryInput column) {
    CategoryCells cells = new CategoryCells(column.values());
    int fill = column.values().indexOf(column.fill());
    List<String> keys =
        Stream.concat(
                column.values().stream()
                    .flatMap(CategoryKeys::spellings)
                    .flatMap(CategoryKeys::lookAlikes),
                GAPS.stream())
            .distinct()
            .filter(key -> cells.parse(key) != CategoryCells.OTHER)
            .toList();
    long[] indices =
        keys.stream()
            .mapToDouble(cells::parse)
            .mapToLong(index -> Double.isNaN(index) ? fill : (long) index)
            .toArray();
    return new CategoryKeys(keys, indices);
  }

  /** Returns the strings that mean a missing value in this column. */
  static List<String> gaps(CategoryInput column) {
    CategoryCells cells = new CategoryCells(column.values());
    return GAPS.stream().filter(gap -> Double.isNaN(cells.parse(gap))).toList();
  }

  private static Stream<String> lookAlikes(String value) {
    return Stream.of(value, Normalizer.normalize(value, Normalizer.Form.NFD))
        .flatMap(form -> Stream.of(form, form.replace(' ', '\u00A0')));
  }

  private static Stream<String> spellings(String value) {
    String lower = value.toLowerCase(Locale.ROOT);
    String capitalised =
        lower.isEmpty()
            ? lower
            : lower.substring(0, 1).toUpperCase(Locale.ROOT) + lower.substring(1);
    return Stream.of(
        value,
        lower,
        value.toUpperCase(Locale.ROOT),
        capitalised,
        value + ".0",
        CategoryCells.withoutLeadingZeros(value));
  }
}
