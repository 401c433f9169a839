package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the columns that tell series apart: the fewest whose cells occur once at each time, and
 * come again at other times. A receipt number does the first, and a product on receipts the second.
 */
final class IdDetection {
  private static final int TIMES = 40;
  private static final int MAX_ROWS = 3 * Observations.MAX_SERIES;
  private static final int MAX_CANDIDATES = 8;
  private static final int MAX_COLUMNS = 3;
  private static final int ROUND_SECONDS = 5 * 60;

  /** Ids must be unique in this fraction of rows: winter time repeats an hour, and people a row. */
  private static final double UNIQUE = 0.95;

  /** Series begin and end, so one sample has the first times, one the last and one any of them. */
  private static final List<DoubleUnaryOperator> RANKS =
      List.of(time -> time, time -> -time, time -> new SplittableRandom((long) time).nextDouble());

  private final DoubleUnaryOperator rank;

  /** All rows of the times with the lowest ranks: the cells of the candidates. */
  private final NavigableMap<Double, List<List<String>>> rowsByRank = new TreeMap<>();

  private double rankLimit = Double.POSITIVE_INFINITY;
  private int rows;
  private boolean wholeDays = true;
  private boolean roundTimes = true;

  private IdDetection(DoubleUnaryOperator rank) {
    this.rank = rank;
  }

  /** Returns empty if there is only one series, or if no columns tell the series apart. */
  static List<TableColumn> find(
      TableHead head, ToDoubleFunction<Row> time, List<TableColumn> others) throws IOException {
    List<TableColumn> candidates =
        others.stream()
            .filter(column -> column.use() != ColumnUse.DATE && column.profile().varies())
            .filter(column -> head.cells(column).noneMatch(cell -> cell.matches("-?\\d*[.,]\\d+")))
            .sorted(Comparator.comparing(column -> column.use() == ColumnUse.NUMBER))
            .limit(MAX_CANDIDATES)
            .toList();
    if (candidates.isEmpty()) {
      return List.of();
    }
    List<IdDetection> samples = RANKS.stream().map(IdDetection::new).toList();
    DataRows.Source all = head.table().rows();
    all.forEach(row -> {
      double at = time.applyAsDouble(row);
      samples.forEach(sample -> sample.offer(at, row, candidates));
    });
    return samples.stream()
        .map(sample -> chosen(sample.fewest(candidates.size()), candidates))
        .max(Comparator.comparingInt(List::size))
        .orElseThrow()
        .stream()
        .sorted(Comparator.comparingInt(TableColumn::index))
        .toList();
  }

  private void offer(double time, Row row, List<TableColumn> candidates) {
    double own = rank.applyAsDouble(time);
    if (Double.isNaN(time) || own >= rankLimit) {
      return;
    }
    rowsByRank
        .computeIfAbsent(own, _ -> new ArrayList<>())
        .add(
            candidates.stream()
                .map(column -> row.cell(column.index()).toString().strip())
                .toList());
    rows++;
    wholeDays &= time % TimeStep.DAY_SECONDS == 0;
    roundTimes &= time % ROUND_SECONDS == 0 || TimeCells.isPlainNumber(time);
    if (rowsByRank.size() > TIMES || rows > MAX_ROWS) {
      rankLimit = rowsByRank.lastKey();
      rows -= rowsByRank.pollLastEntry().getValue().size();
    }
  }

  /** A set of candidates is a bit mask with one bit for each candidate. */
  private int fewest(int candidates) {
    return IntStream.range(0, 1 << candidates)
        .filter(set -> Integer.bitCount(set) <= MAX_COLUMNS)
        .boxed()
        .sorted(Comparator.comparingInt(Integer::bitCount))
        .filter(this::tellsApart)
        .findFirst()
        .orElse(0);
  }

  private boolean tellsApart(int set) {
    Collection<List<List<String>>> times = rowsByRank.values();
    long repeated = 0;
    for (List<List<String>> ofOneTime : times) {
      repeated += ofOneTime.size() - distinct(set, ofOneTime.stream()).count();
      // Most sets fail at the first time, and there are nearly a hundred.
      if (repeated > (1 - UNIQUE) * rows) {
        return false;
      }
    }
    int mostSeries = 3 * times.stream().mapToInt(List::size).max().orElse(1) / 2;
    long series = distinct(set, times.stream().flatMap(List::stream)).count();
    // Receipts share a second or a minute by chance; sensors that do so all have a row there.
    boolean sparse = rows < 0.7 * series * times.size();
    if (!roundTimes && sparse) {
      return false;
    }
    // Slow products have rows on few days, but never two on one, as chance would give receipts.
    long pairs =
        times.stream().mapToLong(ofSeries -> ofSeries.size() * (ofSeries.size() - 1L) / 2).sum();
    boolean recur = 3 * series <= rows;
    boolean chanceWouldRepeat = pairs >= 5 * series;
    return series <= mostSeries || (wholeDays && repeated == 0 && recur && chanceWouldRepeat);
  }

  private static Stream<List<String>> distinct(int set, Stream<List<String>> rows) {
    return rows.map(row -> chosen(set, row)).distinct();
  }

  private static <T> List<T> chosen(int set, List<T> all) {
    return IntStream.range(0, all.size())
        .filter(i -> ((set >> i) & 1) == 1)
        .mapToObj(all::get)
        .toList();
  }
}
