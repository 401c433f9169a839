package io.trainyard.data.table;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.CellPart.Kind;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.cell.CellParts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the parts of a column of lists or codes by its training rows. Not thread-safe. */
final class PartCounts {
  private static final int MAX_COUNTED = 100_000;
  private static final int LONGEST = 100;

  /** At least this many rows must have a part. */
  private static final int MIN_ROWS = 5;

  /** A group of codes needs more, because its number is an input anyway. */
  private static final int MIN_ROWS_OF_GROUP = 30;

  private final boolean list;
  private final Map<CellPart, Long> flags = new LinkedHashMap<>();
  private final long[] counts = new long[CellParts.MAX_RUNS];
  private final double[] means = new double[CellParts.MAX_RUNS];
  private final double[] squares = new double[CellParts.MAX_RUNS];
  private long rows;

  PartCounts(boolean list) {
    this.list = list;
  }

  void add(String cell) {
    rows++;
    for (CellPart flag : CellParts.flags(cell, list)) {
      if (flags.size() < MAX_COUNTED ? flag.text().length() <= LONGEST : flags.containsKey(flag)) {
        flags.merge(flag, 1L, Long::sum);
      }
    }
    List<String> numbers = list ? List.of() : CellParts.numbers(cell);
    for (int i = 0; i < numbers.size(); i++) {
      double value = CellParts.number(numbers, i);
      if (!Double.isNaN(value)) {
        double off = value - means[i];
        means[i] += off / ++counts[i];
        squares[i] += off * (value - means[i]);
      }
    }
  }

  /**
   * Returns the parts that become inputs.
   *
   * @param most the limit for the parts that are 1 or 0
   */
  List<CellPart> choose(int most) {
    List<CellPart> parts =
        new ArrayList<>(frequent(list ? Kind.ITEM : Kind.LETTERS).limit(most).toList());
    if (flags.keySet().stream().noneMatch(flag -> flag.kind() == Kind.LETTERS)) {
      parts.addAll(groups(most));
    }
    IntStream.range(0, counts.length)
        .filter(i -> counts[i] >= MIN_ROWS && squares[i] > 0)
        .mapToObj(
            i -> new CellPart(Kind.NUMBER, i, "", means[i], Math.sqrt(squares[i] / counts[i])))
        .forEach(parts::add);
    return parts;
  }

  /** Returns the frequent parts, the most frequent first. */
  private Stream<CellPart> frequent(Kind kind) {
    return flags.entrySet().stream()
        .filter(flag -> flag.getKey().kind() == kind)
        .filter(flag -> flag.getValue() >= MIN_ROWS && (list || flag.getValue() < rows))
        .sorted(Comparator.comparingLong(flag -> -flag.getValue()))
        .map(Map.Entry::getKey);
  }

  /** Groups codes of digits by leaving out as few of their last digits as there is room for. */
  private List<CellPart> groups(int most) {
    Map<Integer, List<CellPart>> byLeftOut =
        flags.keySet().stream()
            .filter(flag -> flag.kind() == Kind.LEADING)
            .collect(
                groupingBy(
                    flag -> flag.text().length() - flag.text().indexOf('x'),
                    TreeMap::new,
                    toList()));
    return byLeftOut.values().stream()
        .filter(groups ->
            groups.size() > 1 && groups.size() <= Math.min(most, rows / MIN_ROWS_OF_GROUP))
        .filter(groups -> Shares.isMost(groups.stream().mapToLong(flags::get).sum(), rows))
        .findFirst()
        .orElse(List.of());
  }
}
