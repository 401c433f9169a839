package io.trainyard.data.forecast;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the columns that tell series apart: the fewest whose cells occur once at each time, and
 * come again at other times. A receipt number does the first, and a product on receipts the second.
 */
final class IdDetection {
  private static final int TIMES = 40;
  private static final int MAX_ROWS = 200_000;
  private static final int MAX_CANDIDATES = 8;
  private static final int MAX_COLUMNS = 3;

  /** The change to winter time repeats an hour, and people repeat a row. */
  private static final double UNIQUE = 0.95;

  /** All rows of some times: the time, then the cells of the candidates. */
  private final List<List<String>> rows = new ArrayList<>();

  private final Map<String, Integer> rowsOfTime = new HashMap<>();

  private IdDetection() {}

  /** Empty for one series, and if no columns do it. */
  static List<TableColumn> find(TableHead head, TableColumn time, List<TableColumn> others)
      throws IOException {
    List<TableColumn> candidates =
        others.stream()
            .filter(column -> column.use() != ColumnUse.DATE && column.profile().varies())
            .filter(column -> head.cells(column).noneMatch(cell -> cell.matches("-?\\d*[.,]\\d+")))
            .sorted(Comparator.comparing(column -> column.use() == ColumnUse.NUMBER))
            .limit(MAX_CANDIDATES)
            .toList();
    IdDetection sample = new IdDetection();
    if (!candidates.isEmpty()) {
      sample.read(head.table(), time, candidates);
    }
    return IntStream.range(0, 1 << candidates.size())
        .filter(set -> Integer.bitCount(set) <= MAX_COLUMNS)
        .boxed()
        .sorted(Comparator.comparingInt(Integer::bitCount))
        .filter(sample::tellsApart)
        .findFirst()
        .map(set -> chosen(set, candidates, 0))
        .orElse(List.of())
        .stream()
        .sorted(Comparator.comparingInt(TableColumn::index))
        .toList();
  }

  private void read(ProfiledTable table, TableColumn time, List<TableColumn> candidates)
      throws IOException {
    try (DataRows all = table.rows((line, cells) -> {})) {
      Row row = new Row();
      while (rows.size() < MAX_ROWS && all.read(row)) {
        String at = row.cell(time.index()).toString();
        if (rowsOfTime.size() < TIMES || rowsOfTime.containsKey(at)) {
          rowsOfTime.merge(at, 1, Integer::sum);
          Stream<String> cells = candidates.stream().map(one -> row.cell(one.index()).toString());
          rows.add(Stream.concat(Stream.of(at), cells).toList());
        }
      }
    }
  }

  private boolean tellsApart(int set) {
    int busiest = rowsOfTime.values().stream().mapToInt(Integer::intValue).max().orElse(1);
    long series = rows.stream().map(row -> chosen(set, row, 1)).distinct().count();
    return series <= 1.5 * busiest
        && rows.stream().map(row -> chosen(set << 1 | 1, row, 0)).distinct().count()
            >= UNIQUE * rows.size();
  }

  private static <T> List<T> chosen(int set, List<T> all, int from) {
    return IntStream.range(from, all.size())
        .filter(i -> (set >> (i - from) & 1) == 1)
        .mapToObj(all::get)
        .toList();
  }
}
