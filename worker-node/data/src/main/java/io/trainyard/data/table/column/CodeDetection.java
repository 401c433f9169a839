package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import java.util.List;
import java.util.regex.Pattern;

/** Finds whole numbers that name something, such as a postal code, and are no quantity. */
final class CodeDetection {
  /** The words of a name, joined by blanks. */
  private static final Pattern CODE_NAME =
      Pattern.compile(
          "(.* )?(zip|zipcode|postcode|postalcode|pincode|plz|postleitzahl|fips|sku|code|codigo)"
              + "|.+ (id|no|nr)");

  /** What is numbered in order, as in week_no. */
  private static final Pattern ORDERED =
      Pattern.compile(
          "(.* )?(year|quarter|month|week|day|hour|floor|visit|trial|round|lap|step|cycle|row|line"
              + "|seq|sequence|level|grade|age|date|time) \\w+");

  private CodeDetection() {}

  /** Codes that seldom repeat stay numbers, of which at least the order can be learned. */
  static TableColumn categoryIfCodes(TableColumn column) {
    List<String> words = UninformativeColumns.words(column.name());
    String name = String.join(" ", words);
    boolean codes =
        column.use() == ColumnUse.NUMBER
            && CODE_NAME.matcher(name).matches()
            && !ORDERED.matcher(name).matches()
            && column.range().isWhole()
            && !column.profile().hasUnit()
            && column.profile().texts().size() > 2;
    return codes && UninformativeColumns.reason(column.asCategory(), true, true) == null
        ? column.asCategory()
        : column;
  }
}
