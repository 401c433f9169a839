package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.cell.ValueText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table and what becomes of it.
 *
 * @param index position in the table, from 0
 * @param syntax how its numbers are written; null for words
 * @param reason why it is left out or used in an unexpected way, as a sentence
 * @param gapNumbers numbers such as -999 that stand for missing values
 * @param text whether it is an input as text; its use is then CATEGORY
 */
public record TableColumn(
    int index,
    String name,
    ColumnUse use,
    @Nullable NumericColumnFormat syntax,
    @Nullable String reason,
    List<Double> gapNumbers,
    ColumnProfile profile,
    boolean text) {
  /** With fewer gaps than this, a network cannot use them as a signal. */
  public static final int MIN_GAPS = 5;

  public TableColumn {
    gapNumbers = List.copyOf(gapNumbers);
  }

  public static TableColumn labelAmong(List<TableColumn> columns) {
    return columns.stream().filter(c -> c.use() == ColumnUse.CLASS).findFirst().orElseThrow();
  }

  public boolean isInput() {
    return use != ColumnUse.CLASS && use != ColumnUse.LEFT_OUT;
  }

  public TableColumn leftOut(@Nullable String why) {
    return new TableColumn(
        index, name, ColumnUse.LEFT_OUT, syntax, why, gapNumbers, profile, false);
  }

  /** Returns the column as a number, if it was left out although its numbers differ. */
  TableColumn restored() {
    boolean numbers =
        use == ColumnUse.LEFT_OUT
            && syntax != null
            && syntax.isNumber()
            && range().lowest() < range().highest();
    return numbers
        ? new TableColumn(
            index,
            name,
            ColumnUse.NUMBER,
            syntax,
            reason + " It is used because there is no other column.",
            gapNumbers,
            profile,
            false)
        : this;
  }

  public TableColumn asCategory() {
    return new TableColumn(index, name, ColumnUse.CATEGORY, null, null, List.of(), profile, false);
  }

  TableColumn asText() {
    return new TableColumn(
        index, name, ColumnUse.CATEGORY, null, null, List.of(), profile, /* text= */ true);
  }

  public int textBytes() {
    return profile.wording().width();
  }

  TableColumn asClass() {
    return new TableColumn(index, name, ColumnUse.CLASS, null, null, List.of(), profile, false);
  }

  /** A column of numbers as the label, even if they are all the same. */
  public TableColumn asNumberLabel() {
    return new TableColumn(
        index, name, ColumnUse.CLASS, syntax, null, range().gapNumbers(), profile, false);
  }

  public boolean isNumberLabel() {
    return use == ColumnUse.CLASS && syntax != null;
  }

  public ZeroCells zeros() {
    return syntax == null || syntax.isNumber() ? profile.zeros() : ZeroCells.NONE;
  }

  public Unit unit() {
    return syntax != null && syntax.isNumber() ? profile.unit(name) : Unit.NONE;
  }

  public ColumnWords words() {
    return profile.words();
  }

  public CellShape.Form form() {
    return use == ColumnUse.CATEGORY && !text ? VariedColumns.form(this) : CellShape.Form.PLAIN;
  }

  String lowest() {
    return valueText(range().lowest());
  }

  String highest() {
    return valueText(range().highest());
  }

  private String valueText(double value) {
    boolean compactDate = use == ColumnUse.DATE && profile.dates().count() == 0;
    return ValueText.of(
        compactDate && syntax != null && syntax != NumericColumnFormat.TIME
            ? CellParser.of(syntax).parse(ValueText.of(value, null))
            : value,
        syntax);
  }

  NumberProfile range() {
    if (syntax == null) {
      throw new IllegalStateException(name + " has words");
    }
    return switch (syntax) {
      case DECIMAL_POINT -> profile.numbers().range(false);
      case DECIMAL_COMMA -> profile.numbers().range(true);
      // A date such as 20260324 is a number, too.
      case DATE_YEAR_FIRST, DATE_DAY_FIRST ->
          profile.dates().count() > 0
              ? profile.dates().range(false)
              : profile.numbers().range(false);
      case DATE_MONTH_FIRST -> profile.dates().range(true);
      case TIME -> profile.times();
      case YES_NO -> new NumberProfile();
    };
  }
}
