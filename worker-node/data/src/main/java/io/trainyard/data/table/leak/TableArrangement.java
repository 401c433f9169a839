package io.trainyard.data.table.leak;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.data.item.GroupMembers;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.StagedGroups;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.TableLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Chooses the splits of a table and warns of leaks. It examines the table before its rows are
 * staged, records them while they are, and then arranges them. Blocking; not thread-safe.
 */
public final class TableArrangement {
  private static final int MIN_GROUPS = 3;
  private static final int MIN_MOMENTS = 12;

  private final TableScan table;
  private final GroupColumn group;
  private final List<TableColumn> columns;
  private final boolean byTime;
  private final Optional<TimeColumn> time;
  private final RowRecorder recorder;
  private final List<DataWarning> warnings = new ArrayList<>();

  /** Throws INVALID_DATASET if the options for groups and splits do not fit the table. */
  public TableArrangement(TableScan table) throws IOException {
    this.table = table;
    this.byTime = table.options().split() == SplitKind.TIME;
    boolean compared = isCompared(table.rowCount());
    this.group = compared ? GroupColumn.of(table) : GroupColumn.NONE;
    // Within groups, any number that is the same for a whole group would look like a code.
    this.columns =
        group.key().isEmpty() ? UnnamedCodes.asCategories(table, warnings) : group.leftOutOf(table);
    this.time = compared ? TimeColumn.of(table) : Optional.empty();
    this.recorder = new RowRecorder(table.layout(), columns, group.key(), time.orElse(null));
    warnings.addAll(group.warnings());
    if (byTime) {
      warnings.add(
          time.map(found -> Words.printable(found.column().name()))
              .map(name -> DataWarning.of(ImportNote.SPLIT_BY_COLUMN, Map.of(), name))
              .orElse(DataWarning.of(ImportNote.SPLIT_BY_ORDER, Map.of())));
    }
  }

  /** The columns of the table; the one with the groups is left out. */
  public List<TableColumn> columns() {
    return columns;
  }

  /**
   * Returns the function that must see each staged row of a file, the training table's first.
   *
   * @param file its name in the origins
   */
  public Function<Row, ItemOrigin> recorder(TableLayout layout, String file) {
    return recorder.in(layout, file);
  }

  /** Call it once. Throws INVALID_DATASET if there are too few groups or times for the splits. */
  public Arrangement arrange(ItemStaging staging, SplitChoice choice, List<TableColumn> inputs)
      throws IOException {
    StagedPool pool = choice.pool();
    if (!isCompared(pool.size())) {
      warnings.add(
          DataWarning.of(ImportNote.TOO_MANY_TO_COMPARE, Map.of(), SplitChoice.MAX_COMPARED));
      warnOfColumns(pool, inputs, row -> true);
      return arrangement(pool, choice.oneByOne(), Optional.empty());
    }
    EqualRows equal = EqualRows.of(table, choice, inputs.size());
    int[] related = related(pool, equal);
    // Rows of one group would show that any column determines the label.
    warnOfColumns(pool, inputs, row -> related[row] == row);
    double[] times = recorder.times();
    if (!byTime && followsTime(pool, times, inputs.size())) {
      boolean byChance = !equal.copies() && group.key().isEmpty();
      int[] moments = moments(byChance ? Groups.single(pool.size()) : related, times);
      SplitAssignment splits = choice.byTime(moments);
      if (table.options().split() == null && suits(pool, moments, times, splits)) {
        warnings.add(time.orElseThrow().note());
        return arrangement(pool, splits, Optional.of(staging.keep(moments, true)));
      }
      warnings.add(time.orElseThrow().warning());
    }
    int[] groups = byTime ? moments(related, times) : related;
    SplitAssignment splits = byTime ? choice.byTime(groups) : choice.atRandom(groups);
    checkSplits(pool, groups, splits);
    boolean single = !byTime && Groups.areSingle(groups);
    return arrangement(
        pool, splits, single ? Optional.empty() : Optional.of(staging.keep(groups, byTime)));
  }

  private Arrangement arrangement(
      StagedPool pool, SplitAssignment splits, Optional<StagedGroups> groups) {
    return new Arrangement(splits, groups, pool.origins(), recorder.columns(), warnings);
  }

  private boolean isCompared(long rows) {
    if (rows > SplitChoice.MAX_COMPARED && (byTime || table.options().groupColumn() != null)) {
      throw DatasetErrors.invalidOption(
          option(),
          "At most %d rows can be split by groups or by time. Split the table yourself, and add one part as the test set."
              .formatted(SplitChoice.MAX_COMPARED));
    }
    return rows <= SplitChoice.MAX_COMPARED;
  }

  private String option() {
    return byTime ? "split" : "group";
  }

  /**
   * Returns whether the rows are ordered in time. With a given test set, all its rows must be later
   * than the training rows.
   */
  private boolean followsTime(StagedPool pool, double[] times, int inputs) throws IOException {
    if (time.isEmpty() || !time.get().isOfEvents()) {
      return false;
    }
    if (pool.hasTest()) {
      double latest =
          Arrays.stream(times, 0, pool.unsplit()).filter(Double::isFinite).max().orElse(Double.NaN);
      return Arrays.stream(times, pool.firstTest(), pool.size()).allMatch(at -> at >= latest);
    }
    return time.get().isOrdered()
        || RowSample.of(pool, inputs, row -> !Double.isNaN(times[row]))
            .hasLabelDrift(times, pool.numberLabel());
  }

  /**
   * An automatic split by time must keep every class in the training data, and leave enough
   * distinct times for folds. Its test rows must also be later ones, which fails if groups span all
   * periods.
   */
  private static boolean suits(
      StagedPool pool, int[] moments, double[] times, SplitAssignment splits) {
    return new GroupMembers(Arrays.copyOf(moments, pool.unsplit())).groups().count() >= MIN_MOMENTS
        && (pool.hasTest()
            || (pool.balance(splits).onlyTested().isEmpty()
                && quantile(times, splits, Split.TEST, 0.25)
                    >= quantile(times, splits, Split.TRAINING, 0.9)));
  }

  private static double quantile(double[] times, SplitAssignment splits, Split split, double q) {
    double[] sorted =
        splits
            .indices(split)
            .mapToDouble(row -> times[(int) row])
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    return sorted.length == 0 ? Double.NaN : sorted[(int) (q * sorted.length)];
  }

  private int[] related(StagedPool pool, EqualRows equal) throws IOException {
    warnings.addAll(equal.warnings());
    if (group.key().isEmpty()) {
      return equal.copies() || !byTime ? equal.groups() : Groups.single(pool.size());
    }
    int[] ids = recorder.groups();
    Optional<DataWarning> tested = Groups.tested(pool, ids, GroupColumn.names(group.key()));
    if (tested.isPresent()) {
      warnings.removeAll(group.warnings());
      warnings.add(tested.get());
    }
    return equal.copies() ? Groups.joinedUnlessChained(ids, equal.groups()) : ids;
  }

  private void warnOfColumns(StagedPool pool, List<TableColumn> inputs, IntPredicate rows)
      throws IOException {
    RowSample sample = RowSample.of(pool, inputs.size(), rows);
    warnings.addAll(
        pool.tags() != null
            ? TargetLeakage.ofTags(sample, pool, table, inputs)
            : new TargetLeakage(sample, pool.numberLabel())
                .warnings(table, inputs, pool.classes()));
  }

  /** A group has the time of its earliest row. Rows without a time come before all others. */
  private static int[] moments(int[] groups, double[] times) {
    double[] earliest = times.clone();
    for (int row = 0; row < groups.length; row++) {
      if (times[row] < earliest[groups[row]] || Double.isNaN(earliest[groups[row]])) {
        earliest[groups[row]] = times[row];
      }
    }
    return Groups.ranks(
        Arrays.stream(groups)
            .mapToDouble(group -> Double.isNaN(earliest[group]) ? group - 0x1p52 : earliest[group])
            .toArray());
  }

  private void checkSplits(StagedPool pool, int[] groups, SplitAssignment splits) {
    if (!byTime && group.key().isEmpty()) {
      return;
    }
    long different = new GroupMembers(Arrays.copyOf(groups, pool.unsplit())).groups().count();
    if (different < MIN_GROUPS || (!pool.hasTest() && splits.size(Split.TEST) == 0)) {
      throw DatasetErrors.invalidOption(
          option(),
          byTime
              ? "The rows have too few different times for training, validation and test data."
              : "The rows have too few groups for training, validation and test data. Choose another column, or none (--group none).");
    }
    if (pool.classes().size() > 1) {
      pool.balance(splits).checkSplit().ifPresent(warnings::add);
    }
  }
}
