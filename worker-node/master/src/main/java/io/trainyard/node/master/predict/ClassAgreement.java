package io.trainyard.node.master.predict;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellText;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts how many predictions agree with the classes in a file. Not thread-safe. */
final class ClassAgreement implements Agreement {
  private static final int MIN_CASES = 10;
  private static final int RARE_ONE_IN = 5;

  private final CategoryCells classes;
  private final ItemSink.LabelColumn column;
  private final List<String> names;

  /** The counts by [actual][predicted] class, if there are two classes. */
  private final long[][] pairs = new long[2][2];

  private long known;
  private long agreeing;

  ClassAgreement(List<String> classes, ItemSink.LabelColumn column) {
    this.classes = new CategoryCells(classes);
    this.names = classes;
    this.column = column;
  }

  @Override
  public void add(List<String> cells, ItemPrediction prediction) {
    if (!prediction.classes().isEmpty()) {
      double actual = classes.parse(CellText.of(cells.get(column.index())));
      known += Double.isNaN(actual) ? 0 : 1;
      agreeing += actual == prediction.classes().get(0).index() ? 1 : 0;
      if (names.size() == 2 && !Double.isNaN(actual)) {
        pairs[(int) actual][prediction.classes().get(0).index()]++;
      }
    }
  }

  @Override
  public List<String> notes() {
    return known == 0
        ? List.of()
        : Stream.concat(
                Stream.of(
                    "%d of %d predictions agree with the column %s."
                        .formatted(agreeing, known, column.name())),
                IntStream.of(0, 1).boxed().flatMap(this::ofRareClass))
            .toList();
  }

  static boolean isRare(long cases, long items) {
    return cases >= MIN_CASES && RARE_ONE_IN * cases <= items;
  }

  /** Reports a rare class separately, because a threshold that finds it lowers the accuracy. */
  private Stream<String> ofRareClass(int rare) {
    long cases = pairs[rare][0] + pairs[rare][1];
    return !isRare(cases, known)
        ? Stream.empty()
        : Stream.of(
            "They find %d of the %d cases of \"%s\", with %d false positives."
                .formatted(
                    pairs[rare][rare],
                    cases,
                    Words.printable(names.get(rare)),
                    pairs[1 - rare][rare]));
  }
}
