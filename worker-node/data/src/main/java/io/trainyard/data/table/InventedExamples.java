package io.trainyard.data.table;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.dataset.YesNoWords;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.NumberCells;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.table.predict.TimeZones;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/**
 * Replaces the examples of a dataset, which are one of its rows, with each column's typical value.
 * Only the spelling of the real cell stays. Doing it again changes nothing.
 */
public final class InventedExamples {
  private static final String TEXT = "This is an example of a text.";

  /** Rounding by at most so many deviations gives a value that a model still finds familiar. */
  private static final double ROUNDING = 0.2;

  private static final Pattern DATE_MARK = Pattern.compile("\\d([./-])\\d");

  private InventedExamples() {}

  public static TablePreparation of(TablePreparation table) {
    return new TablePreparation(
        table.inputs().stream().map(InventedExamples::of).toList(),
        table.columns(),
        table.header(),
        table.classColumn(),
        table.delimiter(),
        table.texts().stream().map(InventedExamples::of).toList(),
        table.numberLabel(),
        table.tagLabel(),
        table.labelUnit());
  }

  /** The number that the invented example of a column stands for. */
  public static double valueOf(NumberInput column) {
    double invented = CellParser.of(column.syntax()).parse(of(column).example());
    return Double.isNaN(invented) ? column.fill() : invented;
  }

  /** The most frequent word. */
  public static String valueOf(CategoryInput column) {
    return column.learnsFromGaps() ? column.values().get(0) : column.fill();
  }

  private static TextColumn of(TextColumn text) {
    String example = TextSlots.cut(TEXT, text.bytes()).strip();
    return new TextColumn(text.name(), example, text.english(), text.bytes(), text.meanBytes());
  }

  private static InputColumn of(InputColumn input) {
    if (input instanceof CategoryInput words) {
      return new CategoryInput(
          words.name(),
          words.values(),
          words.fill(),
          words.gaps(),
          valueOf(words),
          words.parts(),
          words.rareValues());
    }
    NumberInput number = (NumberInput) input;
    return new NumberInput(
        number.name(),
        number.syntax(),
        number.fill(),
        number.mean(),
        number.deviation(),
        number.gaps(),
        Double.isFinite(number.fill()) ? cell(number) : "",
        number.derived(),
        number.zeros());
  }

  private static String cell(NumberInput column) {
    return switch (column.syntax()) {
      case DECIMAL_POINT, DECIMAL_COMMA -> number(column);
      case DATE_YEAR_FIRST -> date(column, "$1_$2_$3", "-");
      case DATE_DAY_FIRST -> date(column, "$3_$2_$1", ".");
      case DATE_MONTH_FIRST -> date(column, "$2_$3_$1", "/");
      case TIME -> moment(column);
      case YES_NO -> {
        YesNoWords words = YesNoWords.of(column.example());
        yield column.fill() < 0.5 ? words.no() : words.yes();
      }
    };
  }

  private static String number(NumberInput column) {
    double real = CellParser.of(column.syntax()).parse(column.example());
    double step = Math.min(ROUNDING * column.deviation(), Math.abs(column.fill()) / 10);
    int decimals = step > 0 ? (int) -Math.floor(Math.log10(step)) : 0;
    // A column of counts gets a count.
    boolean whole = real == Math.rint(real) && column.deviation() >= 2 * ROUNDING;
    String digits =
        BigDecimal.valueOf(column.fill())
            .setScale(whole ? Math.min(0, decimals) : decimals, RoundingMode.HALF_UP)
            .stripTrailingZeros()
            .toPlainString()
            .replace('.', column.syntax() == NumericColumnFormat.DECIMAL_COMMA ? ',' : '.');
    return Double.isNaN(real) ? digits : withUnitOf(column.example(), digits);
  }

  /** The unit matters: a prediction recognises a column of percentages by its example. */
  private static String withUnitOf(String real, String digits) {
    String unit = NumberCells.unit(real);
    if (unit.isEmpty() || !real.contains(unit)) {
      return digits;
    }
    String quoted = Pattern.quote(unit);
    String blank = real.matches(".*(\\h" + quoted + "|" + quoted + "\\h).*") ? " " : "";
    return real.matches("\\D*" + quoted + ".*\\d.*")
        ? unit + blank + digits
        : digits + blank + unit;
  }

  private static String date(NumberInput column, String order, String usualMark) {
    Matcher mark = DATE_MARK.matcher(column.example());
    String moment = moment(column);
    // A prediction tells by the example whether the training data had a time zone.
    String zone =
        !TimeZones.isStated(column.example()) ? "" : moment.contains(":") ? "Z" : " 00:00Z";
    return (moment + zone)
        .replaceFirst(
            "^(\\d+)-(\\d+)-(\\d+)", order.replace("_", mark.find() ? mark.group(1) : usualMark))
        .replace('T', ' ');
  }

  private static String moment(NumberInput column) {
    double seconds =
        DoubleStream.of(24 * 60 * 60, 60 * 60, 60)
            .filter(step -> step <= ROUNDING * column.deviation())
            .findFirst()
            .orElse(1);
    return ValueText.of(Math.floor(column.fill() / seconds) * seconds, column.syntax());
  }
}
