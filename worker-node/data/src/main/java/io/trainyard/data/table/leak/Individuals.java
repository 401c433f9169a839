package io.trainyard.data.table.leak;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.data.split.Groups;
import io.trainyard.data.table.column.CodeDetection;
import io.trainyard.data.table.column.TableColumn;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the columns by which a model could recognise the rows of one individual, whatever their
 * names. Rows that agree in them also agree in their label, far more than they agree with the rows
 * that have the nearest other values. So the label can be remembered, but not inferred.
 */
record Individuals(List<TableColumn> columns, CellSample sample, boolean number) {
  private static final int MAX_COLUMNS = 200;
  private static final int MAX_STARTS = 12;
  private static final int MAX_KEY = 8;
  private static final int MIN_PAIRS = 10;

  /** At least this fraction of the rows must repeat an individual, and none may have more. */
  private static final double NOTICEABLE = 0.1;

  /** If most individuals have several rows, at least this fraction of the rows repeats one. */
  private static final double USUAL = 0.4;

  /** These are levels of Cohen's kappa, for how far the rows of a group agree in a column. */
  private static final double RELATED = 0.25;

  private static final double CONSTANT = 0.95;

  /** The label may differ this much within a group, relative to its difference to a neighbour. */
  private static final double LOOSE = 0.5;

  private static final double TIGHT = 0.1;

  /** A label is smooth if neighbours differ by less than this, relative to any two rows. */
  private static final double SMOOTH = 0.25;

  private static final double MIN_STANDARD_ERRORS = 4;

  /** How far the rows of each group agree in a column, beyond what any two rows do. */
  private record Agreement(int column, double kappa, boolean isClear) {
    boolean isConstant() {
      return kappa > CONSTANT;
    }
  }

  private record Found(List<TableColumn> key, double difference, int groups) {}

  /** Returns the columns, or none. It reads the table once, and examines a sample of its rows. */
  static List<TableColumn> keyOf(TableScan table) throws IOException {
    List<TableColumn> columns =
        table.columns().stream()
            .filter(column -> column.use() != ColumnUse.CLASS)
            .limit(MAX_COLUMNS)
            .toList();
    return new Individuals(
            columns, CellSample.of(table, columns), table.labelColumn().isNumberLabel())
        .key();
  }

  /** Prefers a short key, since a needless column would cut an individual into several groups. */
  private List<TableColumn> key() {
    int[] all = new int[sample.rows()];
    int[] values =
        IntStream.range(0, columns.size()).map(at -> Groups.count(split(all, at))).toArray();
    return IntStream.range(0, columns.size())
        .filter(at -> values[at] > 1 && repeat(values[at], NOTICEABLE))
        .boxed()
        .sorted(Comparator.comparingInt(at -> -values[at]))
        .limit(MAX_STARTS)
        .flatMap(at -> grow(List.of(at), split(all, at), false))
        .min(
            Comparator.comparing((Found found) -> found.difference() > LOOSE / 2)
                .thenComparingInt(found -> found.key().size())
                .thenComparingDouble(Found::difference)
                .thenComparingInt(Found::groups)
                .thenComparing(found -> found.key().get(0).syntax() != null))
        .map(Found::key)
        .orElse(List.of());
  }

  /**
   * Judges a key, and then the key with the column in which the rows of its groups agree most. That
   * is an attribute of the individuals, and separates those that the key still confuses.
   *
   * @param related whether the last column of the key is such an attribute
   */
  private Stream<Found> grow(List<Integer> key, int[] groups, boolean related) {
    if (!repeat(Groups.count(groups), NOTICEABLE)) {
      return Stream.empty();
    }
    List<Agreement> others =
        IntStream.range(0, columns.size())
            .filter(at -> !key.contains(at))
            .mapToObj(at -> agreement(at, groups))
            .toList();
    List<Integer> constant =
        others.stream().filter(Agreement::isConstant).map(Agreement::column).toList();
    Stream<Found> longer =
        others.stream()
            .filter(next -> next.kappa() > 0 && !next.isConstant() && key.size() < MAX_KEY)
            .max(Comparator.comparingDouble(Agreement::kappa))
            .stream()
            .flatMap(next ->
                grow(with(key, next.column()), split(groups, next.column()), next.isClear()));
    return related || key.size() == 1
        ? Stream.concat(judge(key, constant, groups).stream(), longer)
        : longer;
  }

  private Optional<Found> judge(List<Integer> key, List<Integer> constant, int[] groups) {
    List<TableColumn> named = key.stream().sorted().map(columns::get).toList();
    double limit = limit(named, key.size() + constant.size() > 1, groups);
    double within = difference(groups, row -> groups[row]);
    double any = difference(groups, row -> row - 1);
    if (within >= limit * any || hasCoarseRule(key, within / any + TIGHT, Groups.count(groups))) {
      return Optional.empty();
    }
    double nearest =
        Stream.concat(
                key.stream().map(last -> with(without(key, last), last)),
                constant.stream().limit(MAX_KEY).map(List::of))
            .map(order -> neighbours(order, groups))
            .mapToDouble(next -> difference(groups, row -> next[groups[row]]))
            .min()
            .orElseThrow();
    double unequal = number ? twins(groups).count() * nearest / any : nearest;
    return nearest > SMOOTH * any
            && within <= limit * nearest
            && (1 - within / nearest) * Math.sqrt(unequal) >= MIN_STANDARD_ERRORS
        ? Optional.of(new Found(named, within / nearest, Groups.count(groups)))
        : Optional.empty();
  }

  /** The less the rows look like those of individuals, the better their labels must agree. */
  private double limit(List<TableColumn> key, boolean hasAttributes, int[] groups) {
    // New rows have the same places and products, so a model may remember those.
    boolean standing = key.stream().anyMatch(CodeDetection::namesPlacesOrProducts);
    int count = Groups.count(groups);
    if (isCoarse(groups)) {
      return 0;
    } else if (!repeat(count, USUAL)) {
      return hasAttributes && key.stream().allMatch(TableColumn::isInput) ? TIGHT : 0;
    } else if (hasAttributes) {
      return standing ? TIGHT : LOOSE;
    }
    return standing || count < RepeatedIds.MIN_IDS ? 0 : TIGHT;
  }

  private static boolean isCoarse(int[] groups) {
    return Arrays.stream(Groups.sizes(groups)).max().orElse(0) > NOTICEABLE * groups.length;
  }

  /** Returns whether a part of the key, which only sorts the rows into kinds, gives the label. */
  private boolean hasCoarseRule(List<Integer> key, double tolerated, int individuals) {
    for (int column : key) {
      int[] groups = new int[sample.rows()];
      for (int kept : without(key, column)) {
        groups = split(groups, kept);
      }
      int[] coarser = groups;
      if (difference(coarser, row -> coarser[row])
          <= tolerated * difference(coarser, row -> row - 1)) {
        // Among few individuals, two of the same age are already a large group, but no kind.
        boolean kinds = isCoarse(coarser) && 2 * Groups.count(coarser) <= individuals;
        return kinds || hasCoarseRule(without(key, column), tolerated, individuals);
      }
    }
    return false;
  }

  /** Returns each group's predecessor, if the groups are sorted by these columns. */
  private int[] neighbours(List<Integer> order, int[] groups) {
    Comparator<Integer> byCells =
        order.stream()
            .map(at -> Comparator.<Integer>comparingInt(row -> sample.ranks()[at][row]))
            .reduce(Comparator::thenComparing)
            .orElseThrow();
    List<Integer> sorted = Arrays.stream(groups).distinct().boxed().sorted(byCells).toList();
    int[] neighbours = new int[groups.length];
    for (int at = 0; at < sorted.size(); at++) {
      neighbours[sorted.get(at)] = sorted.get(Math.abs(at - 1));
    }
    return neighbours;
  }

  /** Adds up how much the labels of the twins differ from those of their partners. */
  private double difference(int[] groups, IntUnaryOperator partner) {
    return twins(groups)
        .map(row -> Math.abs(sample.labels()[row] - sample.labels()[partner.applyAsInt(row)]))
        .mapToLong(distance -> number ? distance : Integer.signum(distance))
        .sum();
  }

  /**
   * The rows of each group after its first. The sample is shuffled, so the preceding row serves as
   * a random partner.
   */
  private static IntStream twins(int[] groups) {
    return IntStream.range(0, groups.length).filter(row -> groups[row] != row);
  }

  private Agreement agreement(int column, int[] groups) {
    int[] cells = sample.ranks()[column];
    int pairs = 0;
    int within = 0;
    int byChance = 0;
    for (int row = 1; row < groups.length; row++) {
      if (groups[row] != row) {
        pairs++;
        within += cells[row] == cells[groups[row]] ? 1 : 0;
        byChance += cells[row] == cells[row - 1] ? 1 : 0;
      }
    }
    double kappa =
        pairs - byChance < MIN_PAIRS ? 0 : (within - byChance) / (double) (pairs - byChance);
    return new Agreement(column, kappa, kappa >= RELATED || within > 3 * byChance + MIN_PAIRS);
  }

  /** In a sample, a row meets another one of its group less often than in the table. */
  private boolean repeat(int groups, double share) {
    return sample.rows() - groups > share * sample.rows() * sample.share();
  }

  private static List<Integer> without(List<Integer> key, int column) {
    return key.stream().filter(at -> at != column).toList();
  }

  private int[] split(int[] groups, int column) {
    long[] keys = new long[groups.length];
    Arrays.setAll(keys, row -> (long) groups[row] << Integer.SIZE | sample.ranks()[column][row]);
    return Groups.byKey(keys);
  }

  private static List<Integer> with(List<Integer> key, int column) {
    return Stream.concat(key.stream(), Stream.of(column)).toList();
  }
}
