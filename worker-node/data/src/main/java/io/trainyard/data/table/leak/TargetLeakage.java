package io.trainyard.data.table.leak;

import static java.util.stream.Collectors.joining;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.item.GroupMembers;
import io.trainyard.data.split.Groups;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.table.cell.CellParts;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.table.column.CellShape.Form;
import io.trainyard.data.table.column.CodeDetection;
import io.trainyard.data.table.column.TableColumn;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Warns of columns that determine the label, and finds those that do so alone. With the rows sorted
 * by such a column, neighbours have the same class, or numbers of nearly the same rank.
 */
final class TargetLeakage {
  /**
   * The limit is a fraction of the difference between any two rows. For two classes, it means an
   * accuracy of over 99 %.
   */
  private static final double MAX_FOR_CLASSES = 0.03;

  /** This is a rank correlation of 0.995. */
  private static final double MAX_FOR_NUMBERS = 0.01;

  /**
   * This many differences must be expected before their lack means anything; more for many columns.
   */
  private static final int MIN_EXPECTED = 10;

  private static final int MAX_WARNINGS = 3;
  private static final int MAX_PARTS = 30;
  private static final int MAX_TAGS = 10;

  private final RowSample sample;
  private final boolean number;
  private final int[] ranks;
  private final int classes;
  private final double unequalShare;
  private final double usualDifference;

  TargetLeakage(RowSample sample, boolean number) {
    this.sample = sample;
    this.number = number;
    this.ranks = Groups.ranks(sample.labels());
    int[] sizes = Groups.sizes(ranks);
    double rows = sample.rows();
    double mean = Arrays.stream(ranks).average().orElse(0);
    this.classes = (int) Arrays.stream(sizes).filter(size -> size > 0).count();
    this.unequalShare =
        1 - Arrays.stream(sizes).mapToDouble(size -> size / rows * size / rows).sum();
    this.usualDifference =
        number
            ? 2
                * Arrays.stream(ranks).mapToDouble(rank -> (rank - mean) * (rank - mean)).sum()
                / rows
            : unequalShare;
  }

  /** Warns of nothing if no other column would be left, because the task is then merely easy. */
  List<DataWarning> warnings(TableScan table, List<TableColumn> inputs, List<String> classNames) {
    int[] found = alone(inputs);
    if (found.length == 0) {
      return ofSeveral(table, inputs).stream().toList();
    }
    return Arrays.stream(found)
        .limit(leavesOthers(found.length, table, inputs) ? MAX_WARNINGS : 0)
        .mapToObj(input -> warning(table, inputs.get(input), sample.inputs()[input], classNames))
        .toList();
  }

  /** Tests the most frequent tags, each as a label of its own. */
  static List<DataWarning> ofTags(
      RowSample sample, StagedPool pool, TableScan table, List<TableColumn> inputs) {
    Map<String, Long> counts =
        IntStream.of(sample.items())
            .boxed()
            .flatMap(item -> pool.tagsOf(item).stream())
            .collect(Collectors.groupingBy(tag -> tag, TreeMap::new, Collectors.counting()));
    Map<Integer, DataWarning> found = new TreeMap<>();
    for (String tag :
        counts.keySet().stream()
            .sorted(Comparator.comparing(counts::get).reversed())
            .limit(MAX_TAGS)
            .toList()) {
      TargetLeakage own =
          new TargetLeakage(sample.labelledBy(item -> pool.tagsOf(item).contains(tag)), false);
      for (int input : own.alone(inputs)) {
        found.putIfAbsent(
            input, own.warning(table, inputs.get(input), sample.inputs()[input], List.of("", tag)));
      }
    }
    return found.values().stream()
        .limit(leavesOthers(found.size(), table, inputs) ? MAX_WARNINGS : 0)
        .toList();
  }

  private int[] alone(List<TableColumn> inputs) {
    return IntStream.range(0, inputs.size())
        .filter(input -> !CodeDetection.namesPlacesOrProducts(inputs.get(input)))
        .filter(input -> givesAway(inputs.get(input), sample.inputs()[input]))
        .toArray();
  }

  private static boolean leavesOthers(int found, TableScan table, List<TableColumn> inputs) {
    return found < inputs.size() || table.columns().stream().anyMatch(TableColumn::text);
  }

  private Optional<DataWarning> ofSeveral(TableScan table, List<TableColumn> inputs) {
    List<TableColumn> found =
        DeterminingColumns.find(sample, number).stream().map(inputs::get).toList();
    if (found.size() < 2 || !leavesOthers(found.size(), table, inputs)) {
      return Optional.empty();
    }
    return Optional.of(
        DataWarning.of(
            ImportNote.LABEL_DETERMINED,
            table.without(found),
            found.stream().map(column -> Words.printable(column.name())).collect(joining(", ")),
            found.stream()
                .map(column -> TableScan.inCommand(column) + "=left-out")
                .collect(joining(" --column "))));
  }

  /** Also tests the runs of a code by their place, and the items of the most frequent lists. */
  private boolean givesAway(TableColumn column, double[] values) {
    List<String> words = column.form() == Form.PLAIN ? List.of() : column.words().names();
    boolean list = column.form() == Form.LIST;
    List<List<String>> parts = words.stream().map(word -> CellParts.all(word, list)).toList();
    List<String> items = parts.stream().flatMap(List::stream).distinct().limit(MAX_PARTS).toList();
    boolean found = givesAway(values, column.syntax() != null);
    for (int i = 0; i < items.size() && !found; i++) {
      double[] part = new double[values.length];
      for (int row = 0; row < part.length; row++) {
        List<String> has = values[row] >= 0 ? parts.get((int) values[row]) : List.of();
        int place = list ? has.indexOf(items.get(i)) : i;
        part[row] = place >= 0 && place < has.size() ? has.get(place).hashCode() : Double.NaN;
      }
      found = givesAway(part, false);
    }
    return found;
  }

  private boolean givesAway(double[] values, boolean ordered) {
    int[] blocks = Groups.ranks(values);
    GroupMembers sorted = new GroupMembers(blocks);
    double differences = 0;
    int compared = 0;
    int borders = 0;
    for (int position = 1; position < values.length; position++) {
      int one = sorted.itemAt(position - 1);
      int other = sorted.itemAt(position);
      boolean same = blocks[one] == blocks[other];
      // A value that several rows have speaks for itself, whatever label the next value has.
      if (same || sorted.size(blocks[one]) == 1 || sorted.size(blocks[other]) == 1) {
        double difference = ranks[one] - ranks[other];
        differences += number ? difference * difference : Math.abs(Math.signum(difference));
        borders += !number && ordered && !same && difference != 0 ? 1 : 0;
        compared++;
      }
    }
    // Ranges of a number need a border between each two classes.
    int excused = Math.min(borders, classes - 1);
    double expected = MIN_EXPECTED + Math.log(sample.inputs().length) / Math.log(2) + 2 * excused;
    return compared * unequalShare >= expected
        && differences - excused
            <= (number ? MAX_FOR_NUMBERS : MAX_FOR_CLASSES) * compared * usualDifference;
  }

  private DataWarning warning(
      TableScan table, TableColumn column, double[] values, List<String> classNames) {
    int row =
        IntStream.range(0, values.length)
            .filter(i -> number || !classNames.get((int) sample.labels()[i]).isEmpty())
            .boxed()
            .min(Comparator.comparing(i -> Double.isNaN(values[i])))
            .orElse(0);
    double label = sample.labels()[row];
    return DataWarning.of(
        ImportNote.LABEL_GIVEN_AWAY,
        table.without(List.of(column)),
        Words.printable(column.name()),
        Words.printable(text(column, values[row])),
        number ? ValueText.of(label, null) : classNames.get((int) label),
        TableScan.inCommand(column) + "=left-out");
  }

  private static String text(TableColumn column, double value) {
    if (Double.isNaN(value) || (column.syntax() == null && value < 0)) {
      return "?";
    }
    if (column.syntax() == NumericColumnFormat.YES_NO) {
      return value > 0 ? "yes" : "no";
    }
    return column.syntax() == null
        ? column.words().names().get((int) value)
        : ValueText.of(value, column.syntax());
  }
}
