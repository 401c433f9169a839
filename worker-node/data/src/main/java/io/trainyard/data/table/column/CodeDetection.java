package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** Finds whole numbers that name something, such as a postal code, and are no quantity. */
public final class CodeDetection {
  /** Places and products. The patterns match the words of a name, joined by blanks. */
  private static final Pattern STANDING =
      Pattern.compile(
          "(.* )?((zip|post|postal|pin) ?code|zip|plz|postleitzahl|fips|sku"
              + "|(store|shop|branch|product) (id|no|nr|nbr|code))|store|shop|branch|filiale");

  private static final Pattern CODE_NAME =
      Pattern.compile(STANDING + "|(.* )?(code|codigo)|.+ (id|no|nr)");

  /** Matches things that are numbered in order, as in week_no. */
  private static final Pattern ORDERED =
      Pattern.compile(
          "(.* )?(year|quarter|month|week|day|hour|floor|visit|trial|round|lap|step|cycle|row|line"
              + "|seq|sequence|level|grade|age|date|time) \\w+");

  private CodeDetection() {}

  /**
   * Returns whether new rows have the same codes, and have them before their label is known. Then
   * it is no leak if the codes tell the label.
   */
  public static boolean namesPlacesOrProducts(TableColumn column) {
    return STANDING.matcher(words(column)).matches();
  }

  private static String words(TableColumn column) {
    return String.join(" ", UninformativeColumns.words(column.name()));
  }

  public static boolean hasNumericCodes(TableColumn column) {
    String name = words(column);
    return CODE_NAME.matcher(name).matches()
        && !ORDERED.matcher(name).matches()
        && column.profile().areMost(column.profile().numbers().count());
  }

  /**
   * Turns columns of codes into categories, as long as there is room.
   *
   * @param open whether the column with this index may change
   */
  static List<TableColumn> asCategories(List<TableColumn> columns, IntPredicate open) {
    List<TableColumn> all = new ArrayList<>();
    CategoryRoom room = new CategoryRoom();
    for (TableColumn column : columns) {
      ColumnProfile profile = column.profile();
      boolean changed =
          open.test(column.index())
              && isCategory(column)
              && room.take(profile.texts().size(), profile.cells());
      all.add(changed ? column.asCategory() : column);
    }
    return all;
  }

  /** Returns whether a column of any name has whole numbers that repeat as codes do. */
  public static boolean mayHaveCodes(TableColumn column) {
    return column.use() == ColumnUse.NUMBER
        && column.range().isWhole()
        && !column.profile().hasUnit()
        && column.profile().texts().size() > 2
        && UninformativeColumns.reason(column.asCategory(), true, true) == null;
  }

  /** Codes that seldom repeat stay numbers, so that a model can at least use their order. */
  private static boolean isCategory(TableColumn column) {
    return column.use() == ColumnUse.NUMBER && hasNumericCodes(column) && mayHaveCodes(column);
  }
}
