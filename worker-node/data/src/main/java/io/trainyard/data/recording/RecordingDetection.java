package io.trainyard.data.recording;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.TableColumn;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Judges by its columns and first rows whether a table has recordings. */
record RecordingDetection(TableHead head, ColumnRoles roles) {
  private static final int MIN_STEPS = 16;

  /** The fewest windows that a log must give if they overlap by half. */
  private static final long MIN_WINDOWS = 30;

  private static final double ORDERED = 0.9;

  /** For independent numbers, the squared difference of neighbours is twice their variance. */
  private static final double SMOOTH = 1;

  private static final Pattern PUBLISHED = Pattern.compile(".+_(TRAIN|TEST)(\\.\\w+)*");
  private static final Pattern STEP_STEM = Pattern.compile("(?i)t|time|step|sample");

  /** Returns whether it is worth reading all rows to see if they are the steps of recordings. */
  boolean mayHaveSteps() {
    TableColumn label = roles.label();
    return !roles.wide()
        && label != null
        && !roles.times().isEmpty()
        && !roles.values().isEmpty()
        && roles.words().isEmpty()
        && StepRows.fits(head.table(), roles)
        && (!roles.ids().isEmpty()
            || (head.meanRun(label) >= MIN_STEPS && isClock(roles.times().get(0))));
  }

  /** Independent rows are often numbered and sorted by class, too. */
  private boolean isClock(TableColumn time) {
    return !RoleNames.mayNumberRows(time.name()) && head.isOrdered(time, ORDERED);
  }

  /** Returns whether the plan for such a table leaves no doubt. */
  static boolean isClear(RecordingPlanner.Plan plan) {
    return plan.source().windows() == null
        ? plan.usualRun() >= MIN_STEPS && plan.tracks() >= ItemStaging.MIN_ITEMS_WITHOUT_TEST
        : plan.usualRun() >= 2 * MIN_STEPS
            && plan.numbers().isEmpty()
            && plan.allSteps() >= MIN_WINDOWS * plan.steps() / 2;
  }

  /** Returns whether it is a file of the UCR archive. */
  boolean isPublished() {
    return !head.header()
        && roles.wide()
        && roles.label() != null
        && roles.words().isEmpty()
        && PUBLISHED.matcher(head.table().text().name()).matches();
  }

  /** Whether each row looks like a recording: many columns, of which neighbours are alike. */
  boolean looksWide() {
    List<TableColumn> values = roles.values();
    if (!roles.wide() || values.size() < MIN_STEPS) {
      return false;
    }
    String stem = RoleNames.stem(values.get(values.size() / 2).name());
    if (stem == null || stem.toLowerCase(Locale.ROOT).startsWith("pix")) {
      return false;
    }
    return STEP_STEM.matcher(stem).matches()
        || Shares.isMost(head.rows().stream().filter(this::isSmooth).count(), head.rows().size());
  }

  private boolean isSmooth(List<String> row) {
    double[] values =
        roles.values().stream()
            .mapToDouble(column -> TableHead.parser(column).parse(row.get(column.index())))
            .filter(Double::isFinite)
            .toArray();
    double mean = Arrays.stream(values).average().orElse(0);
    double spread = Arrays.stream(values).map(value -> Math.pow(value - mean, 2)).sum();
    return IntStream.range(1, values.length)
            .mapToDouble(i -> Math.pow(values[i] - values[i - 1], 2))
            .sum()
        < SMOOTH * spread;
  }
}
