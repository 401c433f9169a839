package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.EpochDetection;
import io.trainyard.data.table.column.TableColumn;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the roles of columns by the options, the model, their names and their first cells. */
public final class RoleDetection {
  /** This many numbered columns are time steps, not sensors. */
  private static final int NUMBERED_STEPS = 12;

  private static final int ANY_STEPS = 50;
  private static final int SHORT_RUN = 20;
  private static final int MAX_UNNAMED_CLASSES = 100;
  private static final int NAMED = 8;

  private final TableHead head;
  private final RecordingContext context;
  private final UploadOptions options;

  private RoleDetection(TableHead head, RecordingContext context) {
    this.head = head;
    this.context = context;
    this.options = context.options();
  }

  /** Throws INVALID_DATASET if an option does not fit, or if the label is not clear. */
  static ColumnRoles of(TableHead head, RecordingContext context) {
    ColumnRoles roles = find(head, context);
    String file = head.table().text().name();
    if (roles.label() == null && context.needsLabels()) {
      throw question(head, roles);
    }
    if (roles.values().isEmpty()) {
      throw DatasetErrors.invalidFile(file + " has no column of numbers that could be a channel.");
    }
    return roles;
  }

  /** Finds the roles without refusing a table that lacks some. */
  public static ColumnRoles find(TableHead head, RecordingContext context) {
    return new RoleDetection(head, context).roles();
  }

  /** The roles that options name or that columns had in training, and the other columns. */
  private record Asked(
      Optional<TableColumn> label,
      Optional<TableColumn> id,
      Optional<TableColumn> time,
      Optional<TableColumn> person,
      List<TableColumn> channels,
      FreeColumns rest) {}

  /** Each step names the columns that it chooses from, which shows which role has priority. */
  private ColumnRoles roles() {
    Asked asked = asked();
    Optional<TableColumn> namedLabel = asked.label().or(() -> namedLabel(asked.rest()));
    FreeColumns unlabelled = asked.rest().without(namedLabel);
    List<TableColumn> namedIds = unlabelled.all(column -> RoleNames.isId(column.name()));
    List<TableColumn> knownIds = ids(namedIds, asked.person(), asked.id());
    boolean repeated = knownIds.stream().anyMatch(head::repeats);
    FreeColumns withoutIds = unlabelled.without(namedIds);
    TimeColumns time =
        asked
            .time()
            .map(column -> new TimeColumns(List.of(column), withoutIds))
            .orElseGet(() -> TimeColumns.find(head, withoutIds, repeated));
    FreeColumns unnamed =
        time.rest()
            .except(column -> RoleNames.isTime(column.name()) || RoleNames.isLabel(column.name()));
    List<TableColumn> ids =
        asked.id().isEmpty() && !time.times().isEmpty()
            ? withUnnamedId(knownIds, time.times().get(0), unnamed)
            : knownIds;
    FreeColumns measured = unnamed.without(ids).without(time.otherClocks(head));
    Optional<TableColumn> label = namedLabel.or(() -> unnamedLabel(measured));
    FreeColumns left = measured.without(label).with(asked.channels());
    ColumnRoles found =
        new ColumnRoles(
            /* wide= */ false,
            label.orElse(null),
            asked.person().or(() -> person(namedIds)).orElse(null),
            ids,
            time.times(),
            left.all(RoleDetection::hasValues),
            left.all(column -> !hasValues(column)).stream().map(TableColumn::name).toList());
    return withForm(found, asked, repeated);
  }

  /** Decides whether a row is a recording or a step, and keeps the columns that fit this. */
  private ColumnRoles withForm(ColumnRoles found, Asked asked, boolean repeatedIds) {
    List<TableColumn> times = found.times();
    List<TableColumn> values = found.values();
    boolean wide =
        asked.channels().isEmpty() && isWide(values, found.label(), repeatedIds, !times.isEmpty());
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
        found.label(),
        found.person(),
        found.ids().stream()
            .filter(id -> wide || asked.id().isPresent() || head.repeats(id))
            .toList(),
        times,
        values.stream().filter(column -> wide || isChannel(column)).toList(),
        found.words());
  }

  /** Times since 1970 are dates, but a stored model may have them as a channel. */
  private boolean isChannel(TableColumn column) {
    boolean open =
        context.model() == null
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

  private Asked asked() {
    FreeColumns all = new FreeColumns(head.columns());
    String labelName = AskedColumns.label(options).orElse(null);
    Optional<TableColumn> label = asked("label", labelName, SeriesSource::labelColumn, all);
    Optional<TableColumn> id =
        asked("idColumn", options.series().idColumn(), SeriesSource::idColumn, all.without(label));
    FreeColumns others = all.without(label).without(id);
    Optional<TableColumn> time =
        asked("timeColumn", options.series().timeColumn(), SeriesSource::timeColumn, others);
    String group = options.groupColumn();
    Optional<TableColumn> person = Optional.ofNullable(group).map(name -> column("group", name));
    FreeColumns rest = others.without(time).without(person).without(leftOut(all));
    List<TableColumn> channels = trainedChannels(rest);
    return new Asked(label, id, time, person, channels, rest.without(channels));
  }

  private TableColumn column(String option, String name) {
    return head.columns().get(ColumnDetection.find(head.table().layout(), option, name));
  }

  /** The column that an option names or, for a prediction, that had this role in training. */
  private Optional<TableColumn> asked(
      String option,
      @Nullable String name,
      Function<SeriesSource, @Nullable String> role,
      FreeColumns free) {
    if (name != null) {
      return Optional.of(column(option, name));
    }
    SeriesPreparation model = context.model();
    String trained = model == null || !head.header() ? null : role.apply(model.source());
    return trained == null
        ? Optional.empty()
        : free.first(column -> column.name().equalsIgnoreCase(trained));
  }

  private List<TableColumn> leftOut(FreeColumns all) {
    Stream<TableColumn> asked =
        AskedColumns.withUse(options, ColumnUse.LEFT_OUT).map(name -> column("columnUses", name));
    // Pandas and R write the numbers of the rows without a name.
    Optional<TableColumn> rowNumbers =
        all.first(column ->
            head.header() && column.index() == 0 && head.table().layout().unnamed().get(0));
    return Stream.concat(asked, rowNumbers.stream()).toList();
  }

  /** Keeps the channels of a model from other roles, whatever their names suggest. */
  private List<TableColumn> trainedChannels(FreeColumns free) {
    SeriesPreparation model = context.model();
    WordIndex trained = WordIndex.of(model == null ? List.of() : model.channelNames());
    return free.all(column -> head.header() && trained.find(column.name()) >= 0);
  }

  private Optional<TableColumn> namedLabel(FreeColumns free) {
    return free.first(column -> RoleNames.isLabel(column.name()))
        .or(() ->
            context.needsLabels()
                ? free.first(column -> RoleNames.mayBeLabel(column.name()))
                : Optional.empty());
  }

  /** The only column of words, or a column of classes at an end of the table. */
  private Optional<TableColumn> unnamedLabel(FreeColumns free) {
    List<TableColumn> left = free.list();
    if (context.place().className().isPresent() || left.size() < 2) {
      return Optional.empty();
    }
    List<TableColumn> words =
        left.stream()
            .filter(column -> column.use() != ColumnUse.NUMBER && !TableHead.isEmpty(column))
            .toList();
    if (context.model() == null && !words.isEmpty()) {
      return words.size() == 1 ? Optional.of(words.get(0)) : Optional.empty();
    }
    List<TableColumn> ends = List.of(left.get(0), left.getLast());
    return ends.stream()
        .filter(column -> hasLabels(column, left.size()))
        .min(Comparator.comparingLong(head::distinct));
  }

  private boolean hasLabels(TableColumn column, int values) {
    SeriesPreparation model = context.model();
    if (model == null) {
      boolean whole = head.cells(column).allMatch(cell -> Track.label(cell).matches("-?\\d+"));
      boolean padding = head.cells(column).allMatch(cell -> cell.matches("0(\\.0*)?"));
      return whole
          && !padding
          && head.repeats(column)
          && head.distinct(column) <= MAX_UNNAMED_CLASSES;
    }
    String trained = Objects.requireNonNullElse(model.source().labelColumn(), "");
    if (head.header() || values == model.steps() || values == model.channels().size()) {
      return false;
    }
    if (values == model.steps() + 1 && trained.matches("\\d+")) {
      return (column.index() == 0) == trained.equals("1");
    }
    return head.cells(column).allMatch(cell -> context.classes().contains(Track.label(cell)));
  }

  private Optional<TableColumn> person(List<TableColumn> ids) {
    return ids.stream()
        .filter(column -> context.findsGroups() && RoleNames.isIndividual(column.name()))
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
  private List<TableColumn> withUnnamedId(
      List<TableColumn> ids, TableColumn time, FreeColumns free) {
    BitSet restarts = head.drops(time);
    BitSet named = new BitSet();
    ids.forEach(id -> named.or(head.changes(id)));
    restarts.andNot(named);
    Optional<TableColumn> found =
        restarts.cardinality() < SeriesOptions.MIN_LENGTH
                || Shares.isMost(restarts.cardinality(), head.rows().size())
            ? Optional.empty()
            : free.first(column -> {
              BitSet changes = head.changes(column);
              changes.andNot(named);
              // A label can change there, too, but it has few values.
              return changes.equals(restarts)
                  && head.distinct(column) > restarts.cardinality() / (named.cardinality() + 1);
            });
    return Stream.concat(ids.stream(), found.stream()).toList();
  }

  private boolean isWide(
      List<TableColumn> values, @Nullable TableColumn label, boolean repeatedIds, boolean timed) {
    int count = values.size();
    SeriesPreparation model = context.model();
    if (count < SeriesOptions.MIN_LENGTH || (timed && repeatedIds)) {
      return false;
    }
    if (model != null) {
      return model.source().form() == SeriesSource.Form.ROWS
          || (!timed && count > model.channels().size() + 1);
    }
    if (context.place().className().isPresent() || options.series().timeColumn() != null) {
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

  private static TrainyardException question(TableHead head, ColumnRoles roles) {
    List<TableColumn> values = roles.values();
    List<String> choices = new ArrayList<>(roles.words());
    IntStream.range(0, values.size())
        .filter(i -> !roles.wide() || i == 0 || i == values.size() - 1)
        .forEach(i -> choices.add(values.get(i).name()));
    return DatasetErrors.unclearLabel(
        "Which column of %s has the label? It could be %s. Name it with the option label (--label)."
            .formatted(head.table().text().name(), Words.some(choices, NAMED)),
        choices);
  }
}
