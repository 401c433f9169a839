package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellText;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * Counts how many predictions agree with the classes in a table, if it has them, and hands on all
 * predictions. Not thread-safe.
 */
final class ClassAgreement implements PredictionReceiver {
  private final PredictionReceiver receiver;
  private final CategoryCells classes;
  private final String column;
  private final int index;
  private long known;
  private long agreeing;

  /**
   * Creates the object.
   *
   * @param labels the classes of the model
   * @param columns the columns of the table
   */
  ClassAgreement(
      TablePreparation preparation,
      List<String> labels,
      List<String> columns,
      PredictionReceiver receiver) {
    this.receiver = receiver;
    this.classes = new CategoryCells(labels);
    this.column = Objects.requireNonNullElse(preparation.classColumn(), "");
    this.index = column.isEmpty() ? -1 : find(preparation, columns, column);
  }

  /** For items whose label is their cell at this position. */
  ClassAgreement(int index, List<String> labels, PredictionReceiver receiver) {
    this.receiver = receiver;
    this.classes = new CategoryCells(labels);
    this.column = "label";
    this.index = index;
  }

  /** Without names, the column is the same one only in a table of the same width. */
  private static int find(TablePreparation preparation, List<String> columns, String name) {
    if (preparation.header()) {
      return WordIndex.of(columns).find(name);
    }
    List<String> trained = preparation.columns();
    return columns.size() == trained.size() ? trained.indexOf(name) : -1;
  }

  @Override
  public void begin(List<String> columns, int count) throws IOException {
    receiver.begin(columns, count);
  }

  @Override
  public void add(List<String> cells, ItemPrediction prediction) throws IOException {
    if (index >= 0 && !prediction.classes().isEmpty()) {
      double actual = classes.parse(CellText.of(cells.get(index)));
      known += Double.isNaN(actual) ? 0 : 1;
      agreeing += actual == prediction.classes().get(0).index() ? 1 : 0;
    }
    receiver.add(cells, prediction);
  }

  List<String> notes() {
    return known == 0
        ? List.of()
        : List.of(
            "%d of %d predictions agree with the column %s.".formatted(agreeing, known, column));
  }
}
