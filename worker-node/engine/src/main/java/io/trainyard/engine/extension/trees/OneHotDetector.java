package io.trainyard.engine.extension.trees;

import io.trainyard.data.item.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds one-hot encoded categories among the inputs: adjacent inputs that are always 0 or 1, and of
 * which no row has two set. It needs no description of the table, which early datasets lack.
 */
final class OneHotDetector {
  /** A tree can split a category with fewer values without target encoding. */
  private static final int MIN_VALUES = 5;

  /** A value of a category remains a feature of its own if one row in this many has it. */
  private static final int FREQUENT_ONE_IN = 20;

  private final List<BitSet> rowsWithOne;
  private final BitSet nonBinary = new BitSet();
  private int rows;

  /** A category whose one-hot inputs range from {@code first} to {@code end}, exclusive. */
  record Category(int first, int end) {}

  OneHotDetector(int inputSize) {
    this.rowsWithOne = Stream.generate(BitSet::new).limit(inputSize).toList();
  }

  void add(Batch batch, int item) {
    float[] features = batch.features();
    for (int input = 0; input < rowsWithOne.size(); input++) {
      float feature = features[item * rowsWithOne.size() + input];
      if (feature == 1) {
        rowsWithOne.get(input).set(rows);
      } else if (feature != 0) {
        nonBinary.set(input);
      }
    }
    rows++;
  }

  List<Category> categories() {
    List<Category> found = new ArrayList<>();
    for (int first = 0; first < rowsWithOne.size(); ) {
      int end = endOfCategory(first);
      if (end - first >= MIN_VALUES) {
        found.add(new Category(first, end));
      }
      first = Math.max(end, first + 1);
    }
    return found;
  }

  private int endOfCategory(int first) {
    BitSet taken = new BitSet();
    int end = first;
    while (end < rowsWithOne.size()
        && !nonBinary.get(end)
        && !taken.intersects(rowsWithOne.get(end))) {
      taken.or(rowsWithOne.get(end++));
    }
    return end;
  }

  /**
   * Returns the inputs that trees get unchanged, which are all but the rare values of categories.
   */
  int[] plainInputs() {
    BitSet rare = new BitSet();
    categories().stream()
        .flatMapToInt(category -> IntStream.range(category.first(), category.end()))
        .filter(input -> rowsWithOne.get(input).cardinality() * FREQUENT_ONE_IN < rows)
        .forEach(rare::set);
    return IntStream.range(0, rowsWithOne.size()).filter(input -> !rare.get(input)).toArray();
  }

  /**
   * Returns the index of the category's value in each of the first rows, or -1 if a row has none.
   */
  int[] valuesOf(Category category, int firstRows) {
    int[] values = new int[firstRows];
    Arrays.fill(values, -1);
    for (int input = category.first(); input < category.end(); input++) {
      int value = input - category.first();
      rowsWithOne.get(input).stream()
          .filter(row -> row < firstRows)
          .forEach(row -> values[row] = value);
    }
    return values;
  }
}
