package io.trainyard.node.master.predict;

import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellText;
import java.util.List;

/** Counts how many predictions agree with the classes in a file. Not thread-safe. */
final class ClassAgreement implements Agreement {
  private final CategoryCells classes;
  private final ItemSink.LabelColumn column;
  private long known;
  private long agreeing;

  ClassAgreement(List<String> classes, ItemSink.LabelColumn column) {
    this.classes = new CategoryCells(classes);
    this.column = column;
  }

  @Override
  public void add(List<String> cells, ItemPrediction prediction) {
    if (!prediction.classes().isEmpty()) {
      double actual = classes.parse(CellText.of(cells.get(column.index())));
      known += Double.isNaN(actual) ? 0 : 1;
      agreeing += actual == prediction.classes().get(0).index() ? 1 : 0;
    }
  }

  @Override
  public List<String> notes() {
    return known == 0
        ? List.of()
        : List.of(
            "%d of %d predictions agree with the column %s."
                .formatted(agreeing, known, column.name()));
  }
}
