package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.TableLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what becomes of each column of a table, by its cells and the options of the upload. */
public final class ColumnDetection {
  /** The texts of all columns together that are kept in memory. */
  private static final int MAX_TEXTS = 1_000_000;

  private static final int MIN_TEXTS_OF_COLUMN = 100;
  private static final int MAX_TEXTS_OF_COLUMN = 1000;
  private static final int COLUMNS_NAMED = 20;

  private final TableLayout layout;
  private final List<ColumnProfile> profiles;
  private final UploadOptions options;
  private final Map<Integer, ColumnUse> askedUses = new HashMap<>();

  private final Set<Integer> askedTexts = new HashSet<>();

  private ColumnDetection(TableLayout layout, List<ColumnProfile> profiles, UploadOptions options) {
    this.layout = layout;
    this.profiles = profiles;
    this.options = options;
    options
        .columnUses()
        .forEach((name, use) -> askedUses.put(find(layout, "columnUses", name), use));
    String label = options.label();
    if (label != null) {
      askedUses.values().removeIf(use -> use == ColumnUse.CLASS);
      askedUses.put(find(layout, "label", label), ColumnUse.CLASS);
    }
    for (String name : options.textColumns()) {
      int column = find(layout, "textColumns", name);
      if (askedUses.putIfAbsent(column, ColumnUse.CATEGORY) == null) {
        askedTexts.add(column);
      }
    }
  }

  public static List<ColumnProfile> profiles(int columns) {
    int texts = Math.max(MIN_TEXTS_OF_COLUMN, Math.min(MAX_TEXTS_OF_COLUMN, MAX_TEXTS / columns));
    return Stream.generate(() -> new ColumnProfile(texts)).limit(columns).toList();
  }

  /**
   * Understands all columns except those that have neither a name nor values.
   *
   * @param profiles the profiles of all columns, after their last cell
   * @param rows is read again if columns have more texts than their profiles could count
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET that names the option,
   *     if it is not clear which column has the classes or if an option does not fit
   */
  public static List<TableColumn> understand(
      TableLayout layout, List<ColumnProfile> profiles, UploadOptions options, DataRows.Source rows)
      throws IOException {
    return new ColumnDetection(layout, profiles, options).understand(rows);
  }

  /**
   * Returns how the cells of another table are written.
   *
   * @param profiles all columns of the other table
   * @param column the column in the other table
   * @param trained how the training data writes it, which decides where the cells leave it open
   */
  public static NumericColumnFormat syntaxIn(
      List<ColumnProfile> profiles, int column, NumericColumnFormat trained) {
    long evidence = decimalPointEvidence(profiles);
    boolean comma = evidence == 0 ? trained == NumericColumnFormat.DECIMAL_COMMA : evidence < 0;
    return syntaxIn(profiles.get(column), trained, comma);
  }

  /**
   * Returns how the cells of a column in another table are written.
   *
   * @param decimalComma whether its numbers have a decimal comma where the cells leave it open
   */
  public static NumericColumnFormat syntaxIn(
      ColumnProfile column, NumericColumnFormat trained, boolean decimalComma) {
    return new ColumnTypeDetection(decimalComma, null).syntaxLike(trained, column);
  }

  /**
   * Positive if the numbers of a column in another table have the decimal mark of the training
   * data, negative if they have the other one.
   */
  public static long agreement(ColumnProfile column, NumericColumnFormat trained) {
    long points = column.numbers().evidence();
    return switch (trained) {
      case DECIMAL_POINT -> points;
      case DECIMAL_COMMA -> -points;
      case YES_NO, DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST, TIME -> 0;
    };
  }

  /** Returns whether numbers probably have a decimal comma where their column leaves it open. */
  public static boolean suggestDecimalComma(TableLayout layout, List<ColumnProfile> profiles) {
    long evidence = decimalPointEvidence(profiles);
    return evidence == 0 ? layout.hasSemicolons() : evidence < 0;
  }

  /** Returns whether its dates have two meanings, and are written like 03.04.2026. */
  public static boolean hasDatesWithPoints(ColumnProfile column) {
    return column.dates().isAmbiguous() && column.texts().word(0).matches("\\d\\d?\\.\\d\\d?\\..*");
  }

  /** Returns whether it is clear from the table or the options what 1.234 means. */
  public static boolean areDecimalsClear(
      TableLayout layout, List<ColumnProfile> profiles, UploadOptions options) {
    return options.decimalComma() != null
        || !layout.hasSemicolons()
        || decimalPointEvidence(profiles) != 0;
  }

  /** Positive if the numbers of the table have a decimal point, negative if they have a comma. */
  private static long decimalPointEvidence(List<ColumnProfile> profiles) {
    return profiles.stream().mapToLong(profile -> profile.numbers().evidence()).sum();
  }

  static ColumnTypeDetection rules(
      TableLayout layout, List<ColumnProfile> profiles, UploadOptions options) {
    Boolean asked = options.decimalComma();
    boolean comma = asked != null ? asked : suggestDecimalComma(layout, profiles);
    return new ColumnTypeDetection(comma, options.dayFirst());
  }

  private List<TableColumn> understand(DataRows.Source rows) throws IOException {
    ColumnTypeDetection rules = rules(layout, profiles, options);
    List<TableColumn> columns = new ArrayList<>();
    for (int i = 0; i < profiles.size(); i++) {
      ColumnProfile profile = profiles.get(i);
      if (!layout.unnamed().get(i) || !layout.header() || profile.gaps() < profile.cells()) {
        String name = layout.names().get(i);
        ColumnUse implied = EpochDetection.isClear(name, profile) ? ColumnUse.DATE : null;
        columns.add(rules.understand(i, name, profile, askedUses.getOrDefault(i, implied)));
      }
    }
    WordSurvey.recount(columns.stream().filter(this::needsRecount).toList(), rows);
    TableColumn label = label(classColumn(columns), rules);
    IntPredicate open = index -> index != label.index() && !askedUses.containsKey(index);
    // Codes are found after the label is chosen, so that no postal code is taken for the classes.
    List<TableColumn> judged =
        CodeDetection.asCategories(columns, open).stream()
            .map(column -> column.index() == label.index() ? label : judge(column))
            .toList();
    List<TableColumn> used =
        withinTextLimit(VariedColumns.admit(withOnlyText(judged), open), columns);
    TextDetection.checkCount(used);
    return used.stream().anyMatch(TableColumn::isInput) ? used : withIds(used);
  }

  private boolean needsRecount(TableColumn column) {
    ColumnUse asked = askedUses.get(column.index());
    boolean category = asked == ColumnUse.CATEGORY && !askedTexts.contains(column.index());
    return (asked == null || category) && VariedColumns.needsRecount(column, category);
  }

  /** Words are gaps in a label that is to be a number, however many they are. */
  private TableColumn label(TableColumn column, ColumnTypeDetection rules) {
    ColumnProfile profile = column.profile();
    boolean mixed =
        options.predict() == LabelKind.NUMBER
            && column.use() == ColumnUse.CATEGORY
            && profile.numbers().count() > 0
            && !profile.hasMixedUnits();
    return NumberLabelDetection.asLabel(
        mixed ? rules.understand(column.index(), column.name(), profile, ColumnUse.NUMBER) : column,
        options.predict());
  }

  /** Texts past the limit are judged like other words, unless the user asked for them. */
  private List<TableColumn> withinTextLimit(List<TableColumn> judged, List<TableColumn> plain) {
    List<TableColumn> used = new ArrayList<>(judged);
    int room = TextColumn.MAX_COLUMNS - askedTexts.size();
    for (int i = 0; i < used.size(); i++) {
      TableColumn column = used.get(i);
      if (column.text() && !askedTexts.contains(column.index()) && --room < 0) {
        used.set(i, judgeValues(plain.get(i)));
      }
    }
    return used;
  }

  /** Short or repeated texts count, too, if there is no other input. */
  private List<TableColumn> withOnlyText(List<TableColumn> columns) {
    long inputs = columns.stream().filter(this::isInformative).count();
    return columns.stream()
        .map(column -> isTextAlone(column, inputs) ? column.asText() : column)
        .toList();
  }

  /** A column of one value and gaps is an input, but decides neither the label nor the texts. */
  private boolean isInformative(TableColumn column) {
    return column.isInput()
        && (askedUses.containsKey(column.index()) || !UninformativeColumns.hasOneValue(column));
  }

  private boolean isTextAlone(TableColumn column, long inputs) {
    return inputs == (isInformative(column) ? 1 : 0)
        && column.use() != ColumnUse.CLASS
        && !askedUses.containsKey(column.index())
        && TextDetection.isTextAlone(column, column.isInput());
  }

  /** Uses numbers that only look like ids after all if there is no other input. */
  private List<TableColumn> withIds(List<TableColumn> columns) {
    List<TableColumn> restored =
        columns.stream()
            .map(column ->
                askedUses.containsKey(column.index())
                        || isNamedId(column)
                        || LabelStudioColumns.isOwn(column.name(), layout.names())
                    ? column
                    : column.restored())
            .toList();
    if (restored.stream().noneMatch(TableColumn::isInput)) {
      throw DatasetErrors.invalidFile(
              "The table has no column to learn from. "
                  + columns.stream()
                      .filter(column -> column.reason() != null)
                      .limit(COLUMNS_NAMED)
                      .map(column -> column.name() + ": " + column.reason())
                      .collect(Collectors.joining(" "))
                  + textHint(columns))
          .withReason(ReasonCode.NO_INPUTS);
    }
    return restored;
  }

  private static String textHint(List<TableColumn> columns) {
    return columns.stream()
            .anyMatch(column ->
                column.reason() != null && column.syntax() == null && column.profile().values() > 0)
        ? " To learn from a column as text, name it in the option textColumns (--column NAME=text)."
        : "";
  }

  /** Returns whether the header says that the column has ids; new rows always have other ones. */
  private boolean isNamedId(TableColumn column) {
    return layout.header()
        && (layout.unnamed().get(column.index()) || UninformativeColumns.isIdName(column.name()));
  }

  private TableColumn classColumn(List<TableColumn> columns) {
    for (TableColumn column : columns) {
      if (askedUses.get(column.index()) == ColumnUse.CLASS) {
        ClassColumn.check(column, options.predict());
        return column;
      }
    }
    List<TableColumn> free =
        columns.stream().filter(column -> askedUses.get(column.index()) == null).toList();
    if (free.isEmpty()) {
      throw DatasetErrors.invalidOption("columnUses", "No column is left for the classes.");
    }
    List<TableColumn> informative =
        free.stream()
            .map(this::judge)
            .filter(column -> isInformative(column) && !column.text())
            .toList();
    return classesOfTexts(columns, informative)
        .orElseGet(() -> ClassColumn.find(free, informative, layout.header(), options.predict()));
  }

  /** Beside a column of texts, a single other column is the label: any classes, or a number. */
  private Optional<TableColumn> classesOfTexts(
      List<TableColumn> columns, List<TableColumn> informative) {
    List<TableColumn> texts =
        columns.stream()
            .filter(column ->
                judge(column).text() || isTextAlone(judge(column), judge(column).isInput() ? 1 : 0))
            .toList();
    List<TableColumn> others =
        informative.stream().filter(column -> !texts.contains(column)).toList();
    boolean named = columns.stream().anyMatch(ClassColumn::hasClassName);
    return !named
            && !texts.isEmpty()
            && others.size() == 1
            && (ClassColumn.mayHaveClasses(others.get(0))
                || NumberLabelDetection.isNumber(others.get(0)))
        ? Optional.of(others.get(0))
        : Optional.empty();
  }

  private TableColumn judge(TableColumn column) {
    ColumnUse asked = askedUses.get(column.index());
    if (askedTexts.contains(column.index())) {
      return column.asText();
    }
    if (asked != null) {
      return asked == ColumnUse.LEFT_OUT ? column.leftOut(null) : column;
    }
    if (LabelStudioColumns.isOwn(column.name(), layout.names())) {
      return column.leftOut(ImportNote.COLUMN_OF_LABELLING.sentence());
    }
    TableColumn judged = judgeValues(column);
    return TextDetection.isText(column, judged.isInput()) ? column.asText() : judged;
  }

  private TableColumn judgeValues(TableColumn column) {
    boolean named = !layout.unnamed().get(column.index());
    String reason = UninformativeColumns.reason(column, layout.header(), named);
    return reason == null ? column : column.leftOut(reason);
  }

  /** Finds the column that an option gives by its name or else by its number, counted from 1. */
  public static int find(TableLayout layout, String option, String asked) {
    String name = asked.strip();
    List<String> names = layout.names();
    int found = layout.position(name);
    if (found >= 0) {
      return found;
    }
    throw DatasetErrors.invalidOption(
            option,
            "There is no column \"%s\" among the %d columns: %s%s."
                .formatted(
                    Words.printable(name),
                    names.size(),
                    String.join(", ", names.subList(0, Math.min(COLUMNS_NAMED, names.size()))),
                    names.size() > COLUMNS_NAMED ? ", ..." : ""))
        .withReason(ReasonCode.UNKNOWN_COLUMN, Words.printable(name));
  }
}
