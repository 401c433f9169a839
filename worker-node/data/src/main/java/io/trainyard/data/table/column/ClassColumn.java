package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ItemStaging;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the column with the classes: by a usual name or, failing that, the only column that could
 * have them. Where two columns could, it asks.
 */
final class ClassColumn {
  private static final Set<String> CLEAR_NAMES =
      Set.of(
          "class", "classes", "label", "labels", "target", "klasse", "classe", "clase", "klasa",
          "класс", "类别", "标签", "類別", "標籤", "クラス", "ラベル", "클래스", "라벨");
  private static final Set<String> USUAL_NAMES =
      Set.of(
          """
          species espèce especie espécie gatunek вид 种类 種類 종류 kind category diagnosis
          outcome survived y result response churn exited attrition fraud spam sentiment
          disease variety quality verdict
          """
              .strip()
              .split("\\s", -1));

  /** Usual names of labels that are just as usual for inputs. */
  private static final Set<String> PROPERTY_NAMES =
      Set.of("kind", "category", "variety", "quality");

  private static final Set<String> NUMBER_NAMES = Set.of("label", "target");

  /** A column of numbers with more different ones is taken for classes only by its name. */
  private static final int MAX_NUMBERS = 10;

  /** Up to this many classes, no minimum of rows for each class applies. */
  private static final int FEW_CLASSES = 20;

  /** Where there are more classes, each needs this many rows on average. */
  static final int MIN_ROWS_OF_NUMBER = 5;

  private static final int MIN_ROWS_OF_WORD = 2;

  private static final int MAX_CANDIDATES_NAMED = 8;

  private final List<TableColumn> columns;
  private final List<TableColumn> informative;
  private final boolean header;
  private final List<TableColumn> candidates;

  private ClassColumn(List<TableColumn> columns, List<TableColumn> informative, boolean header) {
    this.columns = columns;
    this.informative = informative;
    this.header = header;
    this.candidates = informative.stream().filter(c -> isCandidate(c, MAX_NUMBERS)).toList();
  }

  /**
   * @param informative the columns without ids, comments and constants
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET with a question for the
   *     option label, if it is not clear
   */
  static TableColumn find(
      List<TableColumn> columns,
      List<TableColumn> informative,
      boolean header,
      @Nullable LabelKind kind) {
    ClassColumn finder = new ClassColumn(columns, informative, header);
    return kind == LabelKind.NUMBER ? finder.findNumber() : finder.find();
  }

  private TableColumn findNumber() {
    List<TableColumn> numbers =
        informative.stream().filter(c -> c.use() == ColumnUse.NUMBER).toList();
    return namedNumber()
        .orElseThrow(() ->
            DatasetErrors.unclearLabel(
                "Which column has the number to predict? Name it with the option label (--label).",
                numbers.stream().map(this::reference).toList()));
  }

  /** The only column of numbers with a name such as target. */
  private Optional<TableColumn> namedNumber() {
    List<TableColumn> named =
        informative.stream()
            .filter(c -> header && c.use() == ColumnUse.NUMBER && isAmong(c.name(), NUMBER_NAMES))
            .toList();
    return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
  }

  private TableColumn find() {
    for (Set<String> names : List.of(CLEAR_NAMES, USUAL_NAMES)) {
      List<TableColumn> named =
          columns.stream()
              .filter(column -> header && isAmong(column.name(), names))
              .filter(column -> isCandidate(column, ClassNumbering.MAX_CLASSES))
              .toList();
      if (named.size() == 1) {
        TableColumn found = named.get(0);
        boolean inner = informative.indexOf(found) < informative.size() - 1;
        return inner && isAmong(found.name(), PROPERTY_NAMES) ? unlessQuantity(found) : found;
      }
    }
    return namedNumber()
        .filter(NumberLabelDetection::isNumber)
        .orElseGet(() -> unlessQuantity(findByPosition()));
  }

  /** Asks instead of guessing if the table starts or ends with a number such as a price. */
  private TableColumn unlessQuantity(TableColumn guess) {
    if (informative.isEmpty()) {
      return guess;
    }
    TableColumn last = informative.getLast();
    for (TableColumn end : List.of(last, informative.get(0))) {
      if (!end.equals(guess) && NumberLabelDetection.isNamedQuantity(end)) {
        throw question(last, guess, end);
      }
    }
    return guess;
  }

  static boolean hasClassName(TableColumn column) {
    return isClassName(column.name());
  }

  static boolean isClassName(String name) {
    return isAmong(name, CLEAR_NAMES) || isAmong(name, USUAL_NAMES);
  }

  static boolean mayHaveClasses(TableColumn column) {
    return isCandidate(column, ClassNumbering.MAX_CLASSES) && !isQuantity(column);
  }

  private static boolean isAmong(String written, Set<String> names) {
    String name = written.toLowerCase(Locale.ROOT);
    return names.contains(name) || names.contains(name.replaceFirst(".*[^\\p{L}]", ""));
  }

  /** Returns whether a column has few different values, each in several rows. */
  private static boolean isCandidate(TableColumn column, int maxNumbers) {
    ColumnProfile profile = column.profile();
    long rows = profile.values() + profile.possibleGaps();
    return switch (column.use()) {
      case NUMBER ->
          column.range().isWhole()
              && column.range().lowest() < column.range().highest()
              && !profile.hasManyTexts()
              && profile.texts().size() <= maxNumbers
              && rows >= 2L * profile.texts().size();
      case YES_NO -> true;
      case CATEGORY ->
          !profile.hasManyTexts()
              && profile.words().names().size() > 1
              && rows >= 2L * profile.words().names().size();
      case DATE, CLASS, LEFT_OUT -> false;
    };
  }

  private TableColumn findByPosition() {
    List<TableColumn> words = candidates.stream().filter(c -> c.use() != ColumnUse.NUMBER).toList();
    if (informative.isEmpty()) {
      throw question(columns.getLast());
    }
    TableColumn first = informative.get(0);
    TableColumn last = informative.getLast();
    boolean lastFits = candidates.contains(last) && (words.isEmpty() || words.contains(last));
    boolean firstFits = candidates.contains(first) && (words.isEmpty() || words.contains(first));
    if (lastFits && !firstFits) {
      return last;
    }
    if (words.size() == 1 && (!candidates.contains(last) || (!header && firstFits))) {
      // Words among the inputs of a table that ends with a price are seldom its label.
      if (header && !firstFits && NumberLabelDetection.isNumber(last)) {
        throw question(last, words.get(0), last);
      }
      return words.get(0);
    }
    boolean lastMayFit = isCandidate(last, ClassNumbering.MAX_CLASSES);
    if (candidates.size() == 1 && (lastFits || (!header && !lastMayFit))) {
      return candidates.get(0);
    }
    if (lastFits && hasFewestValues(last)) {
      return last;
    }
    throw question(last);
  }

  private boolean hasFewestValues(TableColumn column) {
    return candidates.stream()
        .allMatch(other ->
            other.equals(column)
                || column.profile().texts().size() < other.profile().texts().size());
  }

  /** Proposes the guess, unless its many values are each in too few rows to be classes. */
  private TrainyardException question(TableColumn last, TableColumn guess, TableColumn number) {
    long classes = guess.profile().texts().size();
    return classes <= FEW_CLASSES || guess.profile().values() >= MIN_ROWS_OF_NUMBER * classes
        ? new UnclearLabelException(question(last), reference(guess), reference(number))
        : question(last);
  }

  private TrainyardException question(TableColumn last) {
    TableColumn end = columns.getLast();
    Optional<TableColumn> empty =
        columns.stream().filter(ClassColumn::hasClassName).filter(ClassColumn::isEmpty).findFirst();
    if (empty.isPresent() || (candidates.isEmpty() && isEmpty(end))) {
      return withoutClasses(empty.orElse(end));
    }
    long rows = end.profile().cells();
    if (rows < ItemStaging.MIN_ITEMS_WITHOUT_TEST) {
      return DatasetErrors.invalidOption(
              "label",
              ("The table has only %s, too few to see which column has the classes. Provide at"
                      + " least %d, or a test set and the option label (--label).")
                  .formatted(
                      rows == 1 ? "one row" : rows + " rows", ItemStaging.MIN_ITEMS_WITHOUT_TEST))
          .withReason(ReasonCode.TOO_FEW_ITEMS, ItemStaging.MIN_ITEMS_WITHOUT_TEST);
    }
    if (candidates.isEmpty() && end.profile().texts().size() == 1) {
      String only = Words.printable(end.profile().texts().word(0));
      return DatasetErrors.invalidOption(
              "label",
              "Column %s has one value only, %s, so there are no classes to tell apart."
                  .formatted(end.name(), only))
          .withReason(ReasonCode.ONE_CLASS, only);
    }
    return choice(last);
  }

  /** Offers the columns with classes, and the numbers that are most likely meant. */
  private TrainyardException choice(TableColumn last) {
    List<TableColumn> offered = offered(last);
    String names =
        Words.some(offered.stream().map(TableColumn::name).toList(), MAX_CANDIDATES_NAMED);
    String which =
        offered.isEmpty()
            ? "No column has numbers, or few different values as classes do."
            : offered.size() == 1
                ? "It could be " + names + "."
                : "It could be one of these: " + names + ".";
    String quantity =
        NumberLabelDetection.isNumber(last)
            ? " Column %s is a quantity, which would be learned as a number.".formatted(last.name())
            : isQuantity(last) && last.use() != ColumnUse.DATE ? " " + quantityOf(last) : "";
    TrainyardException unclear =
        DatasetErrors.unclearLabel(
            "Which column is to be predicted? %s%s Name it with the option label (--label)."
                .formatted(which, quantity),
            offered.stream().map(this::reference).toList());
    return offered.isEmpty() && isQuantity(last)
        ? unclear.withReason(ReasonCode.NO_CLASSES, last.name(), last.profile().texts().size())
        : unclear;
  }

  /** Returns the possible labels; the likeliest come first if the error message cannot list all. */
  private List<TableColumn> offered(TableColumn last) {
    List<TableColumn> all =
        informative.stream()
            .filter(column ->
                candidates.contains(column)
                    || NumberLabelDetection.isNamedQuantity(column)
                    || (column.use() == ColumnUse.NUMBER
                        && (candidates.isEmpty() || column.equals(last))))
            .toList();
    return all.size() <= MAX_CANDIDATES_NAMED
        ? all
        : all.stream()
            .sorted(
                Comparator.comparing(
                    c -> !c.equals(last) && !NumberLabelDetection.isNamedQuantity(c)))
            .toList();
  }

  /** The value of the option label for a column. Only a header gives it a name. */
  private String reference(TableColumn column) {
    return header ? column.name() : Integer.toString(column.index() + 1);
  }

  /** Throws INVALID_DATASET if the chosen column has neither classes nor a number. */
  static void check(TableColumn column, @Nullable LabelKind kind) {
    if (isEmpty(column)) {
      throw withoutClasses(column);
    }
    if (kind == null) {
      NumberLabelDetection.checkReadable(column);
    }
    boolean refused =
        column.use() == ColumnUse.NUMBER
            ? kind != null && kind.isOneClass() && column.profile().hasManyTexts()
            : kind != LabelKind.NUMBER && isQuantity(column);
    if (refused && kind != LabelKind.TAGS) {
      throw DatasetErrors.invalidOption(
              "label",
              column.use() == ColumnUse.DATE
                  ? NumberLabelDetection.DATES.formatted(column.name())
                  : quantityOf(column)
                      + " Choose another column, or add one with a few bands such as low and high.")
          .withReason(ReasonCode.NO_CLASSES, column.name(), column.profile().texts().size());
    }
  }

  private static boolean isEmpty(TableColumn column) {
    return column.profile().values() + column.profile().possibleGaps() == 0;
  }

  private static TrainyardException withoutClasses(TableColumn column) {
    return DatasetErrors.invalidOption("label", ReasonCode.CLASSES_EMPTY, column.name());
  }

  static boolean isQuantity(TableColumn column) {
    ColumnProfile profile = column.profile();
    long different = profile.texts().size();
    int minRows = column.use() == ColumnUse.CATEGORY ? MIN_ROWS_OF_WORD : MIN_ROWS_OF_NUMBER;
    return profile.hasManyTexts()
        || (different > FEW_CLASSES && profile.values() < minRows * different);
  }

  private static String quantityOf(TableColumn column) {
    boolean words = column.use() == ColumnUse.CATEGORY;
    WordCounts texts = column.profile().texts();
    if (column.profile().hasManyTexts() && texts.size() < texts.limit()) {
      return "Column %s has long texts, not classes.".formatted(column.name());
    }
    return "Column %s has %s%d different %s, which are %s, not classes."
        .formatted(
            column.name(),
            column.profile().hasManyTexts() ? "more than " : "",
            column.profile().texts().size(),
            words ? "texts" : "numbers",
            words ? "names or comments" : "a quantity");
  }
}
