package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a network learns from gaps, dates and codes. */
class DerivedInputsTest {
  private static final LocalDateTime START = LocalDateTime.of(2024, 1, 1, 0, 0);

  @TempDir Path folder;

  @Test
  void gapsOfACategoryAreAValueHoweverTheyAreWritten() throws IOException {
    List<String> cells = List.of("good", "good", "fair", "", "NA");
    TablePreparation table = preparation("pool", 100, row -> cells.get(row % 5));
    PredictionRowPreparer rows = new PredictionRowPreparer(table);

    assertThat(names(table)).containsExactly("pool=good", "pool=fair", "pool (empty)", "size");
    assertThat(rows.encode(Map.of("pool", "", "size", 1)).numbers()).startsWith(0, 0, 1);
    assertThat(rows.encode(Map.of("pool", "?", "size", 1)).numbers()).startsWith(0, 0, 1);
    assertThat(InventedExamples.of(table).inputs().get(0).example()).isEqualTo("good");
  }

  @ParameterizedTest
  @CsvSource({"x, pool=x", "1, pool", "yes, pool=yes"})
  void aColumnOfOneValueAndGapsIsLearnedFrom(String mark, String feature) throws IOException {
    assertThat(names(preparation("pool", 100, row -> row % 2 == 0 ? mark : "")))
        .containsExactly(feature, "pool (empty)", "size");
  }

  @Test
  void suchAColumnDoesNotHideTheLabelBeforeIt() throws IOException {
    String text =
        IntStream.range(0, 100)
            .mapToObj(row ->
                "%d.5,%d.5,%d,%s".formatted(row % 17, row % 13, row % 2, row % 3 == 0 ? "x" : ""))
            .collect(Collectors.joining("\n", "length,width,group,checked\n", "\n"));

    try (ParsedDataset table = new TableFixture(folder).read(text)) {
      assertThat(TableFixture.column(table, "group").use()).isEqualTo(ColumnUse.CLASS);
      assertThat(table.columns()).containsExactly("length", "width", "checked");
    }
  }

  @Test
  void aNumberHasAFlagOnlyIfItOftenHasGaps() throws IOException {
    TablePreparation often = preparation("age", 100, row -> row % 4 == 0 ? "" : row + ".5");
    PredictionRowPreparer rows = new PredictionRowPreparer(often);

    assertThat(names(often)).containsExactly("age", "age (empty)", "size");
    assertThat(rows.encode(Map.of("age", "")).numbers()[1]).isOne();
    assertThat(rows.encode(Map.of("age", 30)).numbers()[1]).isZero();
    assertThat(names(preparation("age", 100, row -> row == 7 ? "" : row + ".5")))
        .containsExactly("age", "size");
  }

  @ParameterizedTest
  @CsvSource({"1, hour weekday day", "24, weekday day month", "168, day month"})
  void datesGiveThePartsThatVary(long hoursApart, String parts) throws IOException {
    TablePreparation table = preparation("at", 100, row -> "" + START.plusHours(row * hoursApart));

    assertThat(String.join(" ", names(table)).replaceAll("at \\((\\w+)\\)", "$1"))
        .isEqualTo("at " + parts + " size");
  }

  @ParameterizedTest
  @CsvSource({"2024-02-29 17:30", "29.02.2024 17:59", "2024-02-29T19:00+02:00", "1709227800000"})
  void anySpellingOfADateGivesItsParts(String cell) throws IOException {
    TablePreparation table = preparation("at", 100, row -> "" + START.plusHours(row * 29L));

    float[] item = new PredictionRowPreparer(table).encode(Map.of("at", cell)).numbers();

    assertThat(
            IntStream.range(1, 5)
                .map(i -> (int) Math.round(table.features().get(i).value(item[i]))))
        .containsExactly(17, 4, 29, 2);
  }

  @ParameterizedTest
  @CsvSource({
    "zip, CATEGORY", "Postal Code, CATEGORY", "store_no, CATEGORY", "PLZ, CATEGORY",
    "week_no, NUMBER", "NO, NUMBER", "no_of_rooms, NUMBER", "price, NUMBER"
  })
  void theNameTellsCodesFromQuantities(String name, ColumnUse use) throws IOException {
    assertThat(TableFixture.column(read(name, 100, row -> "" + (1000 + row % 7)), name).use())
        .isEqualTo(use);
  }

  @Test
  void hundredsOfCodesHaveAnInputEachAndNeedNoLeadingZero() throws IOException {
    TablePreparation table = preparation("zip", 6020, row -> "0" + (1000 + row % 301));
    PredictionRowPreparer rows = new PredictionRowPreparer(table);

    assertThat(table.inputs().get(0).size()).isEqualTo(301);
    assertThat(rows.encode(Map.of("zip", 1067)).numbers())
        .isEqualTo(rows.encode(Map.of("zip", "01067")).numbers())
        .isEqualTo(rows.encode(Map.of("zip", "001067")).numbers());
    assertThat(rows.notes()).noneMatch(note -> note.contains("1067"));
  }

  @Test
  void postalCodesThatTellThePriceAreNeitherIdsNorALeak() throws IOException {
    String text =
        IntStream.range(0, 1000)
            .mapToObj(row ->
                (10_000 + row % 50) + "," + row % 13 + "," + (row % 50 * 37 % 101 + row / 1e3))
            .collect(Collectors.joining("\n", "zip,size,price\n", "\n"));

    try (ParsedDataset table = new TableFixture(folder).read(text, "label=price")) {
      assertThat(TableFixture.column(table, "zip").use()).isEqualTo(ColumnUse.CATEGORY);
      assertThat(table.warnings()).isEmpty();
      assertThat(table.arrangement().warnings()).isEmpty();
    }
  }

  @Test
  void codesThatSeldomRepeatStayNumbersAndACounterIsLeftOut() throws IOException {
    assertThat(TableFixture.column(read("zip", 100, row -> "" + row * 37 % 997), "zip").use())
        .isEqualTo(ColumnUse.NUMBER);
    assertThat(TableFixture.column(read("#", 100, row -> "" + (row - row / 20)), "#").use())
        .isEqualTo(ColumnUse.LEFT_OUT);
  }

  private static List<String> names(TablePreparation table) {
    return table.features().stream().map(Feature::name).toList();
  }

  private TablePreparation preparation(String name, int rows, IntFunction<String> cell)
      throws IOException {
    return (TablePreparation) Objects.requireNonNull(read(name, rows, cell).preparation());
  }

  private ParsedDataset read(String name, int rows, IntFunction<String> cell) throws IOException {
    String text =
        IntStream.range(0, rows)
            .mapToObj(row -> cell.apply(row) + "," + (row % 11 + 0.5) + ",c" + row % 3 % 2)
            .collect(Collectors.joining("\n", name + ",size,class\n", "\n"));
    try (ParsedDataset table = new TableFixture(folder).read(text)) {
      return table;
    }
  }
}
