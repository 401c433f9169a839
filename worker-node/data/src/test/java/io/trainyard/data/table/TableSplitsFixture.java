package io.trainyard.data.table;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Invented tables, and the splits that they get. */
abstract class TableSplitsFixture {
  final TableFixture tables;

  TableSplitsFixture(@TempDir Path folder) {
    this.tables = new TableFixture(folder);
  }

  record Result(ParsedDataset table, List<Split> splits, List<DataWarning> warnings) {
    List<String> codes() {
      return warnings.stream().map(DataWarning::code).toList();
    }

    /** Whether all rows with the same key are in one split. */
    boolean together(IntUnaryOperator key) {
      Map<Integer, Split> seen = new HashMap<>();
      return IntStream.range(0, splits.size())
          .allMatch(row ->
              seen.computeIfAbsent(key.applyAsInt(row), k -> splits.get(row)) == splits.get(row));
    }

    IntStream rows(Split split) {
      return IntStream.range(0, splits.size()).filter(row -> splits.get(row) == split);
    }
  }

  Result read(String text, String... options) throws IOException {
    return result(
        tables.read(
            text, Stream.concat(Stream.of("label=y"), Stream.of(options)).toArray(String[]::new)));
  }

  static Result result(ParsedDataset table) throws IOException {
    try (table) {
      Arrangement arrangement = table.arrangement();
      return new Result(
          table,
          LongStream.range(0, table.training().items())
              .mapToObj(arrangement.splits()::splitOf)
              .toList(),
          arrangement.warnings());
    }
  }

  static String table(String head, int rows, IntFunction<String> row) {
    return head + "\n" + IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n"));
  }

  /** Three measurements that depend only on the number. */
  static String measured(int number) {
    return new SplittableRandom(number)
        .ints(3, 1000, 9000)
        .mapToObj(n -> "" + n / 100.0)
        .collect(Collectors.joining(","));
  }

  static String classOf(int number) {
    return new SplittableRandom(~number).nextBoolean() ? "ill" : "well";
  }

  static String patients(String column, IntFunction<String> id) {
    return table(
        column + ",a,b,c,y",
        360,
        i -> id.apply(i % 60) + "," + measured(i) + "," + classOf(i % 60));
  }
}
