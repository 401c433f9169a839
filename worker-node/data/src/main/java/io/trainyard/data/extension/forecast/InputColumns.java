package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.column.ListingColumns;
import io.trainyard.data.table.column.TableColumn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The other columns of a table of series, which a forecast can use as inputs. */
final class InputColumns {
  static final int MAX_INPUTS = 24;
  private static final int MAX_WORDS = 12;

  /** One number that a column gives; see {@link ForecastSource.Input#word}. */
  record Candidate(TableColumn column, @Nullable String word) {}

  private InputColumns() {}

  /** Numbers, yes and no, and categories of few words, as far as there is room. */
  static List<Candidate> of(ForecastColumns columns, UploadOptions options) {
    TableHead head = columns.head();
    List<String> quantities =
        new ListingColumns(head.table().layout(), head.table().profiles(), options).numbers();
    // Millions of receipts leave room for fewer inputs.
    long rows = Math.max(1, head.table().profiles().get(0).cells());
    long room = Math.min(MAX_INPUTS, Observations.MAX_CELLS / rows - 4);
    List<Candidate> all = new ArrayList<>();
    for (TableColumn column : ForecastColumns.wanted(head, options)) {
      List<Candidate> own = of(column, quantities);
      boolean taken =
          columns.time().contains(column)
              || column.equals(columns.label())
              || columns.ids().contains(column)
              || columns.label() == null
              || (LabelNameMeaning.of(column.name()) != LabelNameMeaning.OTHER
                  && LabelNameMeaning.isCounter(head, column)
                  && column.use() == ColumnUse.NUMBER);
      if (!taken && all.size() + own.size() <= room) {
        all.addAll(own);
      }
    }
    return all;
  }

  private static List<Candidate> of(TableColumn column, List<String> quantities) {
    if (column.use() == ColumnUse.YES_NO || quantities.contains(column.name())) {
      return List.of(new Candidate(column, null));
    }
    boolean varies = column.profile().varies() || column.profile().gaps() > 0;
    List<String> words = column.use() == ColumnUse.CATEGORY ? column.words().names() : List.of();
    return !varies || words.size() > MAX_WORDS
        ? List.of()
        : words.stream()
            .filter(word -> !word.isEmpty())
            .map(word -> new Candidate(column, word))
            .toList();
  }

  /**
   * An empty cell of a category says that it has none of the words, as on a day without a holiday.
   */
  static Observations.Cell cell(TableColumn column, @Nullable String word, Unit unit) {
    if (word != null) {

      return new Observations.Cell(
          column.index(), text -> WordIndex.name(text.toString()).equalsIgnoreCase(word) ? 1 : 0);
    }
    // In newer rows, a column of nothing but "yes" counts as words.
    boolean words = column.use() == ColumnUse.CATEGORY;
    CellParser numbers = TableHead.parser(column, unit);
    CellParser yesNo = CellParser.of(NumericColumnFormat.YES_NO);
    return new Observations.Cell(
        column.index(),
        text -> {
          // A gap would lower a sum unnoticed.
          unit.check(column.name(), text, ErrorCode.INVALID_DATASET);
          return words && Double.isNaN(numbers.parse(text))
              ? yesNo.parse(text)
              : numbers.parse(text);
        });
  }

  /**
   * A column is known in advance if rows after the last values have it. Most series must have such
   * rows: that one has lost its latest values says nothing about the future.
   */
  static List<ForecastSource.Input> describe(
      List<Candidate> candidates, Observations rows, SeriesGrid grid) {
    int[] future =
        IntStream.range(0, grid.plansAhead() ? rows.rows() : 0).filter(grid::isFuture).toArray();
    Set<String> known = new HashSet<>();
    for (int i = 0; i < candidates.size(); i++) {
      int input = i;
      Candidate one = candidates.get(i);
      long filled =
          IntStream.of(future)
              .mapToDouble(row -> rows.input(input, row))
              .filter(number -> one.word() == null ? !Double.isNaN(number) : number > 0)
              .count();
      if (one.word() == null ? Shares.isMost(filled, future.length) : filled > 0) {
        known.add(one.column().name());
      }
    }
    return candidates.stream()
        .map(candidate ->
            new ForecastSource.Input(
                candidate.column().name(),
                candidate.word(),
                known.contains(candidate.column().name())))
        .toList();
  }
}
