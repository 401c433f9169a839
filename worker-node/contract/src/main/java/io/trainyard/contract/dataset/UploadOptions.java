package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Options for reading an upload. The master derives an option that is null from the files.
 *
 * @param label for a table: the column with the classes, by name or by number counted from 1; for
 *     pictures: the level of the folders that are the classes, or a column of the table beside them
 * @param header for a table: whether its first line contains the column names
 * @param delimiter for a table: one of {@link #DELIMITERS}
 * @param rows height to which pictures are scaled; null if {@code columns} is null
 * @param columns width to which pictures are scaled; null if {@code rows} is null
 * @param grey for pictures: whether to remove colours
 * @param testShare fraction of the training items that becomes the test set, above 0 and at most
 *     0.5
 * @param seed seed for the choice of test items
 * @param decimalComma for a table: whether its numbers have a decimal comma, where the cells leave
 *     it open
 * @param dayFirst for a table: whether 03/04/2026 is the third of April, where the cells leave it
 *     open
 * @param columnUses for a table: what becomes of single columns, by name or by number from 1
 * @param textColumns for a table: columns that are used as text, by name or by number from 1,
 *     unless {@code label} or {@code columnUses} names them
 * @param predict whether the label is classes, a number, tags or boxes
 * @param mergeClasses whether classes are one if their names differ only in letter case or a final
 *     period
 * @param group of a table: the column, by name or by number from 1 (beside files, by name), whose
 *     equal cells keep rows in one split; {@value #NO_GROUP} if no column does
 * @param split without it, equal items and groups are drawn at random as a whole
 * @param series for recordings and forecasts
 * @param tagSeparator what stands between the tags of a cell
 * @param gaps for a table: what empty cells and dashes mean in single columns of numbers, by name
 *     or by number from 1
 * @param encoding of the text files; a byte order mark overrides it
 */
public record UploadOptions(
    @Nullable String label,
    @Nullable Boolean header,
    @Nullable String delimiter,
    @Nullable Integer rows,
    @Nullable Integer columns,
    boolean grey,
    @Nullable Double testShare,
    long seed,
    @Nullable Boolean decimalComma,
    @Nullable Boolean dayFirst,
    Map<String, ColumnUse> columnUses,
    List<String> textColumns,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable LabelKind predict,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean mergeClasses,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String group,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SplitKind split,
    SeriesOptions series,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String tagSeparator,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Missing> gaps,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String encoding) {
  public static final String NO_GROUP = "none";

  /** The characters that may separate a table's columns; a blank stands for any number of them. */
  public static final List<String> DELIMITERS = List.of(",", ";", "\t", "|", " ");

  /** The names of the form fields for these options. */
  public static final List<String> FIELDS =
      List.of(
          "label",
          "header",
          "delimiter",
          "encoding",
          "resize",
          "grey",
          "testShare",
          "seed",
          "decimalComma",
          "dayFirst",
          "columnUses",
          "textColumns",
          "gaps",
          "predict",
          "mergeClasses",
          "tagSeparator",
          "group",
          "split",
          "as",
          "idColumn",
          "timeColumn",
          "window",
          "stride",
          "joinFiles",
          "horizon",
          "every",
          "combine",
          "missing",
          "holidays",
          "keepPartial",
          "keepFarTimes");

  private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,3})[xX]([1-9]\\d{0,3})");
  private static final int MAX_SIDE = 1024;
  private static final double MAX_TEST_SHARE = 0.5;

  public static final UploadOptions NONE = of(Map.of());

  public UploadOptions {
    columnUses = Map.copyOf(columnUses);
    textColumns = List.copyOf(textColumns);
    gaps = gaps == null ? Map.of() : Map.copyOf(gaps);
    if (delimiter != null && !DELIMITERS.contains(delimiter)) {
      throw refused(
          "delimiter", delimiter, "a comma, a semicolon, a tab, a vertical bar or a blank");
    }
    TextEncoding.named(encoding);
    if (tagSeparator != null && tagSeparator.isEmpty()) {
      throw refused("tagSeparator", tagSeparator, "at least one character");
    }
    if (testShare != null && !(testShare > 0 && testShare <= MAX_TEST_SHARE)) {
      throw refused("testShare", testShare.toString(), "above 0 and at most " + MAX_TEST_SHARE);
    }
    if (rows != null && columns != null && Math.max(rows, columns) > MAX_SIDE) {
      throw refused("resize", rows + "x" + columns, "at most " + MAX_SIDE + " a side");
    }
  }

  public boolean mergesClasses() {
    return Boolean.TRUE.equals(mergeClasses);
  }

  /** The options as form fields, without those that are not set. */
  public Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    put(fields, "label", label);
    put(fields, "header", header);
    put(fields, "delimiter", delimiter);
    put(fields, "encoding", encoding);
    put(fields, "resize", rows == null ? null : rows + "x" + columns);
    put(fields, "grey", grey ? true : null);
    put(fields, "testShare", testShare);
    put(fields, "seed", seed == 0 ? null : seed);
    put(fields, "decimalComma", decimalComma);
    put(fields, "dayFirst", dayFirst);
    put(fields, "columnUses", columnUses.isEmpty() ? null : Json.text(new TreeMap<>(columnUses)));
    put(fields, "textColumns", textColumns.isEmpty() ? null : Json.text(textColumns));
    put(fields, ColumnFields.GAPS, gaps.isEmpty() ? null : ColumnFields.text(gaps));
    put(fields, "predict", predict == null ? null : predict.word());
    put(fields, "mergeClasses", mergeClasses);
    put(fields, "tagSeparator", tagSeparator);
    put(fields, "group", group);
    put(fields, "split", split == null ? null : split.word());
    series.addTo(fields);
    return fields;
  }

  /** Returns a copy with these form fields changed. An empty value removes the field. */
  public UploadOptions with(Map<String, String> changes) {
    Map<String, String> all = fields();
    all.putAll(changes);
    changes.keySet().forEach(name -> all.remove(name, ""));
    return of(all);
  }

  /** The column whose equal cells stay in one split; null if the user has named none. */
  public @Nullable String groupColumn() {
    return NO_GROUP.equals(group) ? null : group;
  }

  /** The form field that gives the gaps of one more column a meaning. */
  public Map<String, String> gapsField(String column, Missing meaning) {
    Map<String, Missing> all = new TreeMap<>(gaps);
    all.put(column, meaning);
    return Map.of(ColumnFields.GAPS, ColumnFields.text(all));
  }

  /** Reads the options from form fields. Throws INVALID_REQUEST that names the field. */
  public static UploadOptions of(Map<String, String> fields) {
    Integer[] size = size(fields.get("resize"));
    return new UploadOptions(
        fields.get("label"),
        truth("header", fields.get("header")),
        fields.get("delimiter"),
        size[0],
        size[1],
        Boolean.TRUE.equals(truth("grey", fields.get("grey"))),
        share(fields.get("testShare")),
        seed(fields.get("seed")),
        truth("decimalComma", fields.get("decimalComma")),
        truth("dayFirst", fields.get("dayFirst")),
        ColumnFields.uses(fields.get("columnUses")),
        ColumnFields.names(fields.get("textColumns")),
        choice("predict", fields, LabelKind.values()),
        truth("mergeClasses", fields.get("mergeClasses")),
        fields.get("group"),
        choice("split", fields, SplitKind.values()),
        SeriesOptions.of(fields),
        fields.get("tagSeparator"),
        ColumnFields.gaps(fields.get(ColumnFields.GAPS)),
        fields.get("encoding"));
  }

  /** Throws INVALID_REQUEST if there is no option with this name. */
  public static void checkField(String name) {
    if (!FIELDS.contains(name)) {
      String shown = Words.printable(name);
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, shown, "An upload has no field \"" + shown + "\".");
    }
  }

  static void put(Map<String, String> fields, String name, @Nullable Object value) {
    if (value != null) {
      fields.put(name, value.toString());
    }
  }

  static @Nullable Boolean truth(String field, @Nullable String text) {
    if (text == null) {
      return null;
    }
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> throw refused(field, text, "true or false");
    };
  }

  static <E extends Enum<E>> @Nullable E choice(
      String field, Map<String, String> fields, E[] choices) {
    String text = fields.get(field);
    List<String> words =
        Arrays.stream(choices).map(choice -> choice.name().toLowerCase(Locale.ROOT)).toList();
    if (text != null && !words.contains(text)) {
      throw refused(field, text, Words.all(words, "or"));
    }
    return text == null ? null : choices[words.indexOf(text)];
  }

  private static @Nullable Integer[] size(@Nullable String text) {
    if (text == null) {
      return new Integer[] {null, null};
    }
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      throw refused("resize", text, "rows x columns, such as 28x28");
    }
    return new Integer[] {Integer.valueOf(size.group(1)), Integer.valueOf(size.group(2))};
  }

  private static @Nullable Double share(@Nullable String text) {
    try {
      return text == null ? null : Double.valueOf(text);
    } catch (NumberFormatException e) {
      throw refused("testShare", text, "a number such as 0.1");
    }
  }

  private static long seed(@Nullable String text) {
    try {
      return text == null ? 0 : Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw refused("seed", text, "a whole number");
    }
  }

  static TrainyardException refused(String field, String text, String allowed) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST,
        field,
        field + " must be " + allowed + ", not \"" + Words.printable(text) + "\".");
  }
}
