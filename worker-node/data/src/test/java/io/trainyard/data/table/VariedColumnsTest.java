package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a network learns from thousands of values, and what predictions say of odd cells. */
class VariedColumnsTest {

  @TempDir Path folder;
  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({"zip, %05d", "store_id, %d", "town, Town %d"})
  void thousandsOfValuesAreACategory(String name, String format) throws IOException {
    ParsedDataset table = read(name, 12_505, row -> format.formatted(1000 + row % 2501 * 37));

    assertThat(category(table).values().size()).isBetween(2200, 2501);
    assertThat(table.warnings()).anyMatch(note -> note.contains("has 2501 different values"));
  }

  @Test
  void scatteredWordsGetFewInputsAndANote() throws IOException {
    ParsedDataset table = read("town", 52_000, row -> "Town " + row % 13_001);
    PredictionRowPreparer rows = new PredictionRowPreparer(preparation(table));

    rows.encode(Map.of("town", "Town 13000", "size", 1));

    assertThat(category(table).size()).isEqualTo(10);
    assertThat(rows.notes()).singleElement().asString().contains("had seldom or never");
  }

  @Test
  void codesThatNeverRepeatAreNumbersWithANote() throws IOException {
    assertThat(read("zip", 2000, row -> "" + row * 7919 % 99_991).warnings())
        .containsExactly(
            "Column zip has too many different codes for a category, so they are learned as numbers.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "invoice > INV-%2$d-%1$d > 1200 > It has 1200 different texts in 1200 rows.",
        "phone > %3$d-%4$d-%2$d%3$d > 300 > It has 300 different texts in 300 rows.",
        "order_id > %2$d_%3$d_%4$d > 300 > It has 300 different texts in 300 rows.",
        "blob > %1$0600dx > 50 > It has cells of more than 500 characters.",
        "key > %5$d > 2400 > It has ids, more than 1000 different ones.",
      })
  void idsStayLeftOutForTheTrueReason(String name, String format, int rows, String reason)
      throws IOException {
    ParsedDataset table =
        read(
            name,
            rows,
            row ->
                format.formatted(
                    row,
                    20 + row % 3,
                    100 + random.nextInt(900),
                    100 + random.nextInt(900),
                    row * 7 % 1201));

    assertThat(TableFixture.column(table, name).use()).isEqualTo(ColumnUse.LEFT_OUT);
    assertThat(TableFixture.column(table, name).reason()).isEqualTo(reason);
  }

  @Test
  void aColumnThatIsEmptyOnlyWhenPredictingHasANote() throws IOException {
    PredictionRowPreparer rows =
        new PredictionRowPreparer(preparation(read("age", 100, row -> row % 3 + ".5")));

    rows.encode(Map.of("age", "", "size", ""));
    rows.encode(Map.of("age", "NA", "size", 1));

    assertThat(rows.notes())
        .containsExactly("Column age has no value; 1.5 is used instead (2 rows).");
  }

  @ParameterizedTest
  @CsvSource({
    "'', +02:00, has a time zone",
    "+02:00, '', has no time zone",
    "+02:00, Z, ",
    "'', Z, "
  })
  void anotherUseOfTimeZonesHasANote(String trained, String given, String note) throws IOException {
    ParsedDataset table =
        read("at", 100, row -> "2024-03-%02dT%02d:00%s".formatted(1 + row % 28, row % 24, trained));
    PredictionRowPreparer rows = new PredictionRowPreparer(InventedExamples.of(preparation(table)));

    rows.encode(Map.of("at", "5.3.2024 17:30" + given, "size", 1));

    assertThat(rows.notes()).hasSize(note == null ? 0 : 1).allMatch(said -> said.contains(note));
  }

  private static CategoryInput category(ParsedDataset table) {
    return (CategoryInput) preparation(table).inputs().get(0);
  }

  private static TablePreparation preparation(ParsedDataset table) {
    return (TablePreparation) Objects.requireNonNull(table.preparation());
  }

  private static double size(int row) {
    return row * 31 % 997 + 0.5;
  }

  private static String text(String name, int rows, IntFunction<String> cell) {
    Random classes = new Random(2);
    return IntStream.range(0, rows)
        .mapToObj(row -> cell.apply(row) + "\t" + size(row) + "\tc" + classes.nextInt(2))
        .collect(Collectors.joining("\n", name + "\tsize\tclass\n", "\n"));
  }

  private ParsedDataset read(String name, int rows, IntFunction<String> cell) throws IOException {
    try (ParsedDataset table = new TableFixture(folder).read(text(name, rows, cell))) {
      return table;
    }
  }
}
