package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import java.util.regex.Pattern;

/** Finds whole numbers that name something, such as a postal code, and are no quantity. */
public final class CodeDetection {
  /** Places and products. The patterns match the words of a name, joined by blanks. */
  private static final Pattern STANDING =
      Pattern.compile(
          "(.* )?((zip|post|postal|pin) ?code|zip|plz|postleitzahl|fips|sku"
              + "|(store|shop|branch|product) (no|nr|code))");

  private static final Pattern CODE_NAME =
      Pattern.compile(STANDING + "|(.* )?(code|codigo)|.+ (id|no|nr)");

  /** What is numbered in order, as in week_no. */
  private static final Pattern ORDERED =
      Pattern.compile(
          "(.* )?(year|quarter|month|week|day|hour|floor|visit|trial|round|lap|step|cycle|row|line"
              + "|seq|sequence|level|grade|age|date|time) \\w+");

  private CodeDetection() {}

  /**
   * Whether new rows have the same codes, and have them before their label is known. Then it is no
   * leak if the codes tell the label.
   */
  public static boolean namesPlacesOrProducts(TableColumn column) {
    return STANDING.matcher(words(column)).matches();
  }

  private static String words(TableColumn column) {
    return String.join(" ", UninformativeColumns.words(column.name()));
  }

  /** Codes that seldom repeat stay numbers, of which at least the order can be learned. */
  static TableColumn categoryIfCodes(TableColumn column) {
    String name = words(column);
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
