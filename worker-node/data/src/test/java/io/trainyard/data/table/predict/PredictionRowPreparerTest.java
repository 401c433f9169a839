package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.RandomTable;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init")
public class PredictionRowPreparerTest {
  private static final String TABLE =
      "day,size,colour,wild,kind\n"
          + IntStream.range(0, 60)
              .mapToObj(i ->
                  "%d.3.2026,%.1f,%s,%s,%s"
                      .formatted(
                          i % 28 + 1,
                          i % 9 * 1.5,
                          List.of("red", "blue", "green").get(i % 3),
                          i % 4 == 0 ? "yes" : "no",
                          i % 2 == 0 ? "small" : "large"))
              .collect(Collectors.joining("\n"));

  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  private static TablePreparation preparation(ParsedDataset table) {
    assertThat(table.preparation()).isInstanceOf(TablePreparation.class);
    return (TablePreparation) table.preparation();
  }

  /** Each training row, asked through the preparer, must give the network the stored numbers. */
  public static void assertSameNumbers(ParsedDataset table, DatasetFile file, Path folder)
      throws IOException {
    try (TableRows rows = TableRows.open(file, folder, preparation(table))) {
      PredictionRowPreparer preparer = rows.preparer(preparation(table), DateOrder.AS_TRAINED);
      long item = 0;
      for (Optional<Map<String, String>> row = rows.next(); row.isPresent(); row = rows.next()) {
        if (item < table.training().items()) {
          assertThat(preparer.encode(row.get()).numbers())
              .as("row %d: %s", item, row.get())
              .containsExactly(TableFixture.item(table, item));
          item++;
        }
      }
      assertThat(item).isEqualTo(table.training().items());
    }
  }

  @Test
  void tablesInAnyDialectGiveTheirNumbersInImportAndPrediction() throws IOException {
    for (long seed = 0; seed < 60; seed++) {
      RandomTable written = new RandomTable(seed);
      DatasetFile file = tables.file("random.csv", written.write());
      try (ParsedDataset table = tables.read(file, Optional.empty())) {
        assertThat(table.training().items()).as("seed %d", seed).isEqualTo(written.values.size());
        assertThat(table.columns()).containsExactly("length", "Preis in €", "colour");
        int price = preparation(table).inputs().get(0).size();
        for (int row = 0; row < written.values.size(); row++) {
          Object[] known = written.values.get(row);
          if (known[0] != null) {
            assertThat(TableFixture.value(table, row, 0))
                .isCloseTo((double) known[0], within(0.001));
          }
          assertThat(TableFixture.value(table, row, price))
              .isCloseTo((double) known[1], within(0.1));
          assertThat(table.balance().names().get(table.training().label(row))).isEqualTo(known[3]);
        }
        assertSameNumbers(table, file, folder);
      }
    }
  }

  @Test
  void acceptsCellsInAnyOrderCaseAndType() throws IOException {
    try (ParsedDataset table = tables.read(TABLE)) {
      PredictionRowPreparer preparer = new PredictionRowPreparer(preparation(table));
      float[] expected = TableFixture.item(table, 4);

      assertThat(
              preparer
                  .encode(Map.of("day", "5.3.2026", "size", "6.0", "colour", "blue", "wild", "yes"))
                  .numbers())
          .containsExactly(expected);
      assertThat(
              preparer
                  .encode(
                      Map.of(
                          "SIZE", 6, "wild", true, "day", "2026-03-05", "Colour ", "BLUE", "x", 1))
                  .numbers())
          .containsExactly(expected);
      assertThat(
              preparer
                  .encode(Map.of("size", 6, "wild", true, "day", 20260305, "colour", "blue"))
                  .numbers())
          .containsExactly(expected);
      assertThat(preparer.notes()).isEmpty();
    }
  }

  @Test
  void fillsAndNamesWhatIsMissingOrUnknown() throws IOException {
    try (ParsedDataset table = tables.read(TABLE)) {
      PredictionRowPreparer preparer = new PredictionRowPreparer(preparation(table));
      Map<String, Object> row = new HashMap<>(Map.of("day", "5.3.2026", "colour", "violet"));
      row.put("wild", null);
      float[] item = preparer.encode(row).numbers();
      preparer.encode(Map.of("day", "5.3.2026", "size", "big", "wild", "", "colour", "violet"));

      assertThat(Arrays.copyOfRange(item, item.length - 4, item.length - 1)).containsOnly(0f);
      assertThat(preparer.notes())
          .containsExactly(
              "There is no column size; 4.5 is used instead.",
              "Column colour has 2 cells with words that the training data did not have, such as"
                  + " \"violet\".",
              "Column size has \"big\" instead of a number; 4.5 is used instead.",
              "Column wild has no value; 0 is used instead (2 rows).");
    }
  }

  @Test
  void countsTheCellsOfAColumnThatAreNoValues() throws IOException {
    try (ParsedDataset table = tables.read(TABLE)) {
      PredictionRowPreparer preparer = new PredictionRowPreparer(preparation(table));
      for (int i = 0; i < 120; i++) {
        preparer.encode(Map.of("day", "soon " + i, "size", "x" + i, "colour", "red", "wild", "so"));
      }
      preparer.encode(Map.of("day", "5.3.2026", "size", 1, "colour", "v", "wild", "no"));

      assertThat(preparer.notes())
          .containsExactly(
              "Column day has 120 cells that are no dates, such as \"soon 0\"; 2026-03-13 is"
                  + " used instead.",
              "Column size has 120 cells that are no numbers, such as \"x0\"; 4.5 is used instead.",
              "Column wild has 120 cells that are neither yes nor no, such as \"so\"; 0 is used"
                  + " instead.",
              "Column colour has \"v\", which the training data did not have.");
    }
  }

  @Test
  void countsTheGapsOfManyColumnsInOneSentence() throws IOException {
    try (ParsedDataset table = tables.read(TABLE)) {
      PredictionRowPreparer preparer = new PredictionRowPreparer(preparation(table));

      preparer.encode(Map.of("day", "", "size", "", "colour", "red", "wild", "no"));
      preparer.encode(Map.of("day", "", "size", 1, "colour", "", "wild", ""));

      assertThat(preparer.notes())
          .singleElement()
          .asString()
          .startsWith("5 cells of the columns day, size, colour");
    }
  }

  @Test
  void namesManyMissingColumnsInOneSentence() throws IOException {
    String names = IntStream.range(0, 40).mapToObj(i -> "x" + i).collect(Collectors.joining(","));
    String rows =
        IntStream.range(0, 24)
            .mapToObj(i -> (i * i % 7 + 0.5 + ",").repeat(40) + (i % 2 == 0 ? "a\n" : "b\n"))
            .collect(Collectors.joining());
    try (ParsedDataset table = tables.read(names + ",kind\n" + rows)) {
      PredictionRowPreparer preparer = new PredictionRowPreparer(preparation(table));
      preparer.encode(Map.of("x0", 1));

      assertThat(preparer.notes())
          .containsExactly(
              "There are no columns x1, x2, x3, x4, x5, x6, x7, x8, x9, x10 and 29 more; typical"
                  + " values are used instead.");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {";", "\t"})
  void understandsTheDialectOfANewFile(String delimiter) throws IOException {
    List<String> lines = new ArrayList<>(TABLE.lines().toList());
    lines.replaceAll(line -> line.replace(",", delimiter));
    if (delimiter.equals(";")) {
      lines.replaceAll(line -> line.replaceAll("(?<=;\\d{1,2})[.](?=\\d;)", ","));
    }
    Collections.swap(lines, 3, 20);
    try (ParsedDataset table = tables.read(TABLE);
        TableRows rows =
            TableRows.openWith(tables.file("new.csv", String.join("\n", lines)), folder, null)) {
      PredictionRowPreparer preparer = rows.preparer(preparation(table), DateOrder.AS_TRAINED);

      assertThat(preparer.encode(rows.next().orElseThrow()).numbers())
          .containsExactly(TableFixture.item(table, 0));
      rows.next();
      assertThat(preparer.encode(rows.next().orElseThrow()).numbers())
          .containsExactly(TableFixture.item(table, 19));
    }
  }

  @Test
  void refusesWhatCanBeAShareOrAPercentage() throws IOException {
    String percentages = "share,kind\n10%,a\n55%,b\n12%,a\n61%,b\n9%,a\n70%,b\n";
    try (ParsedDataset table = tables.read(percentages)) {
      PredictionRowPreparer preparer = new PredictionRowPreparer(preparation(table));
      preparer.encode(Map.of("share", "0.5%"));
      preparer.encode(Map.of("share", 12));
      assertThat(preparer.notes()).isEmpty();

      for (Object share : List.of("0.1", 0.1)) {
        assertThatThrownBy(() -> preparer.encode(Map.of("share", share)))
            .hasMessageContaining("0.1 can be a percentage or a share of 1");
      }
    }
  }

  @Test
  void answersForEveryRowOrRefusesTheFile() throws IOException {
    try (ParsedDataset table = tables.read(TABLE);
        TableRows rows =
            TableRows.openWith(
                tables.file("new.csv", "size,colour,day\n1.5,,\n,,\n,red,"), folder, null)) {
      PredictionRowPreparer preparer = rows.preparer(preparation(table), DateOrder.AS_TRAINED);
      assertThat(preparer.encode(rows.next().orElseThrow()).numbers())
          .hasSize(table.features().size());
      assertThat(rows.next().orElseThrow()).containsEntry("colour", "red");
      assertThat(rows.next()).isEmpty();
      assertThat(preparer.notes())
          .containsExactly(
              "There is no column wild; 0 is used instead.",
              "Column day has no value; 2026-03-13 is used instead.",
              "Column colour has no value; blue is used instead.");
    }
    assertThatThrownBy(() ->
            TableRows.openWith(tables.file("new.csv", "size,day\n1,2\n1,2,3\n1,2\n"), folder, null))
        .hasMessage("new.csv line 3 has 3 cells instead of 2.");
    try (TableRows single =
        TableRows.openWith(tables.file("one.csv", "size\n1.5\n2.5\n"), folder, null)) {
      assertThat(single.next().orElseThrow()).containsExactly(Map.entry("size", "1.5"));
    }
  }

  @Test
  void readsRowsWithoutAHeaderByPosition() throws IOException {
    String withoutClass =
        TABLE
            .lines()
            .skip(1)
            .map(line -> line.replaceAll(",\\w+$", ""))
            .collect(Collectors.joining("\n"));
    try (ParsedDataset table = tables.read(TABLE);
        TableRows rows = TableRows.openWith(tables.file("new.csv", withoutClass), folder, null)) {
      PredictionRowPreparer preparer = rows.preparer(preparation(table), DateOrder.AS_TRAINED);

      assertThat(preparer.encode(rows.next().orElseThrow()).numbers())
          .containsExactly(TableFixture.item(table, 0));
      assertThat(preparer.notes()).isEmpty();
    }
  }
}
