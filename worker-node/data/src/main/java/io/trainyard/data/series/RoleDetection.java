package io.trainyard.data.series;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.EpochDetection;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.TableLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the roles of columns by the options, the model, their names and their first cells. */
final class RoleDetection {
  /** So many numbered columns are steps, not sensors. */
  private static final int NUMBERED_STEPS = 12;

  private static final int ANY_STEPS = 50;
  private static final int SHORT_RUN = 20;
  private static final double ORDERED = 0.8;
  private static final int NAMED = 8;

  private final TableHead head;
  private final Reading reading;
  private final UploadOptions options;

  /** The columns that have no role yet, by their positions. */
  private final Map<Integer, TableColumn> free = new TreeMap<>();

  private RoleDetection(TableHead head, Reading reading) {
    this.head = head;
    this.reading = reading;
    this.options = reading.options();
    head.columns().forEach(column -> free.put(column.index(), column));
  }

  /** Throws INVALID_DATASET if an option does not fit, or if the label is not clear. */
  static ColumnRoles of(TableHead head, Reading reading) {
    ColumnRoles roles = find(head, reading);
    String file = head.table().text().name();
    if (roles.label() == null && reading.needsLabels()) {
      throw question(head, roles);
    }
    if (roles.values().isEmpty()) {
      throw DatasetErrors.invalidFile(file + " has no column of numbers that could be a channel.");
    }
    return roles;
  }

  /** The same without a refusal of what is missing. */
  static ColumnRoles find(TableHead head, Reading reading) {
    return new RoleDetection(head, reading).roles();
  }

  private ColumnRoles roles() {
    Optional<TableColumn> askedLabel = askedLabel();
    Optional<TableColumn> askedId =
        asked("idColumn", options.series().idColumn(), SeriesSource::idColumn);
    Optional<TableColumn> askedTime =
        asked("timeColumn", options.series().timeColumn(), SeriesSource::timeColumn);
    String group = UploadOptions.NO_GROUP.equals(options.group()) ? null : options.group();
    Optional<TableColumn> askedPerson = asked("group", group, source -> null);
    leaveOut();
    List<TableColumn> channels = trainedChannels();
    Optional<TableColumn> namedLabel = askedLabel.or(this::namedLabel);
    List<TableColumn> named = takeAll(column -> RoleNames.isId(column.name()));
    TableColumn person = askedPerson.or(() -> person(named)).orElse(null);
    List<TableColumn> ids = ids(named, askedPerson, askedId);
    boolean repeated = ids.stream().anyMatch(head::repeats);
    List<TableColumn> times = askedTime.map(List::of).orElseGet(() -> times(repeated));
    takeAll(column -> RoleNames.isTime(column.name()) || RoleNames.isLabel(column.name()));
    if (askedId.isEmpty() && !times.isEmpty()) {
      ids = withUnnamedId(ids, times.get(0));
    }
    times.stream().findFirst().ifPresent(this::leaveOutOtherClocks);
    TableColumn label = namedLabel.or(this::unnamedLabel).orElse(null);
    channels.forEach(column -> free.put(column.index(), column));
    List<TableColumn> values = takeAll(RoleDetection::hasValues);
    boolean wide = channels.isEmpty() && isWide(values, label, repeated, !times.isEmpty());
    if (!wide
        && !head.header()
        && times.isEmpty()
        && values.size() > 1
        && head.counts(values.get(0))) {
      times = values.subList(0, 1);
      values = values.subList(1, values.size());
    }
    return new ColumnRoles(
        wide,
        label,
        person,
        ids.stream().filter(id -> wide || askedId.isPresent() || head.repeats(id)).toList(),
        times,
        values.stream().filter(column -> wide || isChannel(column)).toList(),
        free.values().stream().map(TableColumn::name).toList());
  }

  /** Times since 1970 are dates, but a stored model may have them as a channel. */
  private boolean isChannel(TableColumn column) {
    boolean open =
        reading.model() == null
            && Stream.of(column.name(), String.valueOf(column.index() + 1))
                .noneMatch(options.columnUses()::containsKey);
    return !TableHead.isEmpty(column)
        && !(open && EpochDetection.isClear(column.name(), column.profile()));
  }

  private static boolean hasValues(TableColumn column) {
    return column.use() == ColumnUse.NUMBER
        || column.use() == ColumnUse.YES_NO
        || TableHead.isEmpty(column);
  }

  /** The column that an option names or, for a prediction, that had this role in training. */
  private Optional<TableColumn> asked(
      String option, @Nullable String name, Function<SeriesSource, @Nullable String> role) {
    if (name != null) {
      int index = ColumnDetection.find(head.table().layout(), option, name);
      free.remove(index);
      return Optional.of(head.columns().get(index));
    }
    SeriesPreparation model = reading.model();
    String trained = model == null || !head.header() ? null : role.apply(model.source());
    return trained == null
        ? Optional.empty()
        : take(column -> column.name().equalsIgnoreCase(trained));
  }

  private Optional<TableColumn> askedLabel() {
    String name =
        options.columnUses().keySet().stream()
            .filter(column -> options.columnUses().get(column) == ColumnUse.CLASS)
            .findFirst()
            .orElse(null);
    return asked(
        "label", options.label() == null ? name : options.label(), SeriesSource::labelColumn);
  }

  private void leaveOut() {
    TableLayout layout = head.table().layout();
    options.columnUses().keySet().stream()
        .filter(name -> options.columnUses().get(name) == ColumnUse.LEFT_OUT)
        .forEach(name -> free.remove(ColumnDetection.find(layout, "columnUses", name)));
    // Pandas and R write the numbers of the rows without a name.
    takeAll(column -> head.header() && column.index() == 0 && layout.unnamed().get(0));
  }

  /** Keeps the channels of a model from other roles, whatever their names suggest. */
  private List<TableColumn> trainedChannels() {
    SeriesPreparation model = reading.model();
    WordIndex trained = WordIndex.of(model == null ? List.of() : model.channelNames());
    return takeAll(column -> head.header() && trained.find(column.name()) >= 0);
  }

  private Optional<TableColumn> namedLabel() {
    return take(column -> RoleNames.isLabel(column.name()))
        .or(
            () ->
                reading.needsLabels()
                    ? take(column -> RoleNames.mayBeLabel(column.name()))
                    : Optional.empty());
  }

  /** The only column of words, or a column of classes at an end of the table. */
  private Optional<TableColumn> unnamedLabel() {
    if (reading.place().className().isPresent() || free.size() < 2) {
      return Optional.empty();
    }
    List<TableColumn> left = List.copyOf(free.values());
    List<TableColumn> words =
        left.stream()
            .filter(one -> one.use() != ColumnUse.NUMBER && !TableHead.isEmpty(one))
            .toList();
    if (reading.model() == null && !words.isEmpty()) {
      return words.size() == 1 ? take(words::contains) : Optional.empty();
    }
    List<TableColumn> ends = List.of(left.get(0), left.get(left.size() - 1));
    return ends.stream()
        .filter(this::hasLabels)
        .min(Comparator.comparingLong(head::distinct))
        .flatMap(label -> take(column -> column.index() == label.index()));
  }

  private boolean hasLabels(TableColumn column) {
    SeriesPreparation model = reading.model();
    if (model == null) {
      boolean whole = head.cells(column).allMatch(cell -> Track.label(cell).matches("-?\\d+"));
      boolean padding = head.cells(column).allMatch(cell -> cell.matches("0(\\.0*)?"));
      return whole && !padding && head.repeats(column) && head.distinct(column) <= 100;
    }
    String trained = Objects.requireNonNullElse(model.source().labelColumn(), "");
    int values = free.size();
    if (head.header() || values == model.steps() || values == model.channels().size()) {
      return false;
    }
    if (values == model.steps() + 1 && trained.matches("\\d+")) {
      return (column.index() == 0) == trained.equals("1");
    }
    return head.cells(column).allMatch(cell -> reading.classes().contains(Track.label(cell)));
  }

  private Optional<TableColumn> person(List<TableColumn> ids) {
    return ids.stream()
        .filter(column -> reading.findsGroups() && RoleNames.isIndividual(column.name()))
        .min(Comparator.comparing(column -> !RoleNames.isPerson(column.name())));
  }

  /** Each person can have a trial 1, so all ids together name a recording. */
  private List<TableColumn> ids(
      List<TableColumn> named, Optional<TableColumn> person, Optional<TableColumn> asked) {
    return Stream.of(
            person.stream(),
            named.stream()
                .filter(
                    id -> options.series().idColumn() == null || RoleNames.isIndividual(id.name())),
            asked.stream())
        .flatMap(columns -> columns)
        .filter(column -> !RoleNames.mayBeLabel(column.name()))
        .distinct()
        .toList();
  }

  /** A column that changes just where the time starts again names the recordings. */
  private List<TableColumn> withUnnamedId(List<TableColumn> ids, TableColumn time) {
    BitSet restarts = head.drops(time);
    BitSet named = new BitSet();
    ids.forEach(id -> named.or(head.changes(id)));
    restarts.andNot(named);
    Optional<TableColumn> found =
        restarts.cardinality() < SeriesOptions.MIN_LENGTH
                || 2 * restarts.cardinality() > head.rows().size()
            ? Optional.empty()
            : take(
                column -> {
                  BitSet changes = head.changes(column);
                  changes.andNot(named);
                  // A label can change there, too, but it has few values.
                  return changes.equals(restarts)
                      && head.distinct(column) > restarts.cardinality() / (named.cardinality() + 1);
                });
    return Stream.concat(ids.stream(), found.stream()).toList();
  }

  private List<TableColumn> times(boolean withIds) {
    List<TableColumn> dates = takeAll(column -> column.use() == ColumnUse.DATE);
    Optional<TableColumn> clock =
        dates.stream().filter(column -> column.syntax() == NumericColumnFormat.TIME).findFirst();
    Optional<TableColumn> date =
        dates.stream()
            .filter(column -> column.syntax() != NumericColumnFormat.TIME)
            .max(Comparator.comparingLong(head::distinct));
    List<TableColumn> found = Stream.concat(date.stream(), clock.stream()).toList();
    if (found.stream().anyMatch(column -> head.meanRun(column) <= 1)) {
      return found;
    }
    // A day, or a clock that counts seconds, says less than a column that counts the steps.
    return take(column -> column.use() == ColumnUse.NUMBER && RoleNames.isTime(column.name()))
        .or(
            () ->
                take(
                    column ->
                        mayBeTime(column)
                            && head.meanRun(column) <= 1
                            && head.isOrdered(column, ORDERED)))
        .or(() -> take(column -> mayBeTime(column) && head.isOrdered(column, ORDERED)))
        .or(() -> take(column -> mayBeTime(column) && withIds && isWhole(column)))
        .map(List::of)
        .orElse(found);
  }

  /**
   * As a channel, a second clock would give away the label, which lasts for a time. The name t is
   * left to temperatures.
   */
  private void leaveOutOtherClocks(TableColumn time) {
    BitSet restarts = head.drops(time);
    takeAll(
        column ->
            mayBeTime(column)
                && !column.name().matches("(?i)t(\\W.*)?")
                && head.drops(column).stream().allMatch(restarts::get));
  }

  private static boolean mayBeTime(TableColumn column) {
    return column.use() == ColumnUse.NUMBER && RoleNames.mayBeTime(column.name());
  }

  private boolean isWhole(TableColumn column) {
    return head.cells(column).allMatch(cell -> cell.matches("\\d*"));
  }

  private boolean isWide(
      List<TableColumn> values, @Nullable TableColumn label, boolean repeatedIds, boolean timed) {
    int count = values.size();
    SeriesPreparation model = reading.model();
    if (count < SeriesOptions.MIN_LENGTH || (timed && repeatedIds)) {
      return false;
    }
    if (model != null) {
      return model.source().form() == SeriesSource.Form.ROWS
          || (!timed && count > model.channels().size() + 1);
    }
    if (reading.place().className().isPresent() || options.series().timeColumn() != null) {
      return !timed && head.rows().size() < SeriesOptions.MIN_LENGTH && count >= NUMBERED_STEPS;
    }
    boolean numbered = values.stream().allMatch(column -> RoleNames.stem(column.name()) != null);
    int run = label == null ? 1 : head.meanRun(label);
    if (timed) {
      return numbered && count >= NUMBERED_STEPS && run < SeriesOptions.MIN_LENGTH;
    }
    boolean many = options.series().window() == null && numbered && count >= NUMBERED_STEPS;
    return many || count >= ANY_STEPS || run < (numbered ? SHORT_RUN : SeriesOptions.MIN_LENGTH);
  }

  private Optional<TableColumn> take(Predicate<TableColumn> wanted) {
    Optional<TableColumn> found = free.values().stream().filter(wanted).findFirst();
    found.ifPresent(column -> free.remove(column.index()));
    return found;
  }

  private List<TableColumn> takeAll(Predicate<TableColumn> wanted) {
    List<TableColumn> found = free.values().stream().filter(wanted).toList();
    found.forEach(column -> free.remove(column.index()));
    return found;
  }

  private static TrainyardException question(TableHead head, ColumnRoles roles) {
    List<TableColumn> values = roles.values();
    List<String> choices = new ArrayList<>(roles.words());
    IntStream.range(0, values.size())
        .filter(i -> !roles.wide() || i == 0 || i == values.size() - 1)
        .forEach(i -> choices.add(values.get(i).name()));
    return DatasetErrors.missingOption(
            "label",
            "Which column of %s has the label? It could be %s. Name it with the option label (--label)."
                .formatted(head.table().text().name(), Words.some(choices, NAMED)),
            choices)
        .withReason(ReasonCode.CLASSES_UNCLEAR);
  }
}
