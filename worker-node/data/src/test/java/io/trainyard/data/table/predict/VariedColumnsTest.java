package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.data.table.TableFiles;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a network learns from thousands of values, from lists and from codes with parts. */
class VariedColumnsTest {
  private static final List<String> EXTRAS =
      List.of(
          "wifi", "pool", "free parking", "gym", "spa", "air conditioning", "bar", "tv", "lift");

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
  void scatteredCodesGiveTheirLeadingDigitsAndTheirNumber() throws IOException {
    ParsedDataset table = read("zip", 40_000, row -> "%05d".formatted(row % 13_001 * 7));
    PredictionRowPreparer rows = new PredictionRowPreparer(preparation(table));

    assertThat(category(table).size()).isLessThan(3000);
    assertThat(inputs(table, "01067"))
        .isEqualTo(inputs(table, "1067"))
        .containsKey("zip (number 1)");
    assertThat(inputs(table, "10671")).containsKey("zip (10xxx)");
    rows.encode(Map.of("zip", 10_671, "size", 1));
    assertThat(rows.notes())
        .containsExactly("Column zip has \"10671\", which the training data had seldom or never.");
  }

  @Test
  void codesThatNeverRepeatAreNumbersWithANote() throws IOException {
    assertThat(read("zip", 2000, row -> "" + row * 7919 % 99_991).warnings())
        .containsExactly(
            "Column zip has too many different codes for a category, so they are learned as numbers.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"|", ";", ", ", "', '"})
  void aListGivesItsItemsInAnyOrderAndSpelling(String separator) throws IOException {
    ParsedDataset table = read("extras", 300, row -> list(separator));
    PredictionRowPreparer rows = new PredictionRowPreparer(preparation(table));

    assertThat(inputs(table, "[\"Pool\", \"free parking\"];WIFI").keySet())
        .containsExactlyInAnyOrder(
            "extras (has wifi)", "extras (has pool)", "extras (has free parking)");
    rows.encode(Map.of("extras", List.of("tv", "bar", "wifi"), "size", 1));
    rows.encode(Map.of("extras", "tv|sauna", "size", 1));
    assertThat(rows.notes()).singleElement().asString().contains("has \"sauna\"");
  }

  @ParameterizedTest
  @CsvSource({"%s%d, C85", "%s/%d/P, c/085/P", "%2$d-%1$s, 85 C"})
  void aCodeGivesItsLettersAndNumbers(String format, String cell) throws IOException {
    ParsedDataset table =
        read(
            "cabin",
            200,
            row -> format.formatted("ABC".charAt(row % 3), 100 + random.nextInt(300)));

    assertThat(inputs(table, cell)).containsOnlyKeys("cabin (letters 1: c)", "cabin (number 1)");
    assertThat(inputs(table, cell).get("cabin (number 1)")).isCloseTo(85, within(0.01));
  }

  @Test
  void storedRowsAreWhatPredictionsGet() throws IOException {
    List<IntFunction<String>> kinds =
        List.of(
            row -> row % 9 == 0 ? "NA" : list("|"),
            row -> row == 7 ? "" : (300 + row / 15) + "_" + (1 + row % 15),
            row -> row % 2 == 0 ? "" : "\u00C4\u00DF".substring(row % 4 / 2) + random.nextInt(90));
    for (IntFunction<String> kind : kinds) {
      List<String> cells = IntStream.range(0, 150).mapToObj(kind).toList();
      try (ParsedDataset table = new TableFixture(folder).read(text("cell", 150, cells::get))) {
        PredictionRowPreparer rows = new PredictionRowPreparer(preparation(table));
        assertThat(category(table).parts()).isNotEmpty();
        for (int row = 0; row < cells.size(); row++) {
          assertThat(TableFixture.item(table, row))
              .isEqualTo(rows.encode(Map.of("cell", cells.get(row), "size", size(row))).numbers());
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "invoice > INV-%2$d-%1$d > 1200 > It has 1200 different texts in 1200 rows.",
        "phone > %3$d-%4$d-%2$d%3$d > 300 > It has 300 different texts in 300 rows.",
        "order_id > %2$d_%3$d_%4$d > 300 > It has 300 different texts in 300 rows.",
        "file > %6$s_%7$03d.jpg > 300 > It has 300 different texts in 300 rows.",
        "ref > R%5$04d > 1600 > It has 1201 different texts in 1600 rows.",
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
                    row * 7 % 1201,
                    row % 2 == 0 ? "cat" : "dog",
                    row / 2));

    assertThat(TableFixture.column(table, name).use()).isEqualTo(ColumnUse.LEFT_OUT);
    assertThat(TableFixture.column(table, name).reason()).isEqualTo(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%1$s_%3$03d", "A%3$d-%2$d", "%4$s|%1$s"})
  void aPartThatGivesTheLabelAwayHasAWarning(String format) throws IOException {
    String text =
        IntStream.range(0, 200)
            .mapToObj(row ->
                format.formatted(row % 2 == 0 ? "cat" : "dog", row % 2, row / 2, list("|"))
                    + "\t"
                    + size(row)
                    + "\tc"
                    + row % 2)
            .collect(Collectors.joining("\n", "tag\tsize\tclass\n", "\n"));

    try (ParsedDataset table = new TableFixture(folder).read(text)) {
      assertThat(table.warnings())
          .anyMatch(note -> note.startsWith("Column tag alone gives the label away"));
    }
  }

  @Test
  void wordsGiveWayToFolds() throws IOException {
    String text =
        IntStream.range(0, 10_000)
            .mapToObj(row ->
                "Town %d,Shop %d,Team %d,c%d"
                    .formatted(row % 1500, row % 1501, row % 1502, random.nextInt(2)))
            .collect(Collectors.joining("\n", "town,shop,team,class\n", "\n"));

    try (ParsedDataset table = new TableFixture(folder).read(text)) {
      assertThat(table.features().size()).isBetween(1500, 2500);
    }
  }

  @Test
  void oneLongCellDoesNotWidenEveryStagedRow() throws IOException {
    String text = text("extras", 2000, row -> row == 9 ? "tv|".repeat(160) : list("|"));
    TableFixture tables = new TableFixture(folder);
    StagingLimits limits = new StagingLimits(2000 * 700, () -> {});
    UploadOptions none = UploadOptions.of(Map.of());

    try (ParsedDataset table =
        TableFiles.read(tables.file("t.csv", text), Optional.empty(), none, folder, limits)) {
      assertThat(category(table).parts()).hasSize(EXTRAS.size());
    }
  }

  @Test
  void theExampleOfACodeHasParts() throws IOException {
    assertThat(
            read("ticket", 200, row -> row < 9 ? "1601" : "ABC".charAt(row % 3) + " " + row / 4)
                .warnings())
        .anyMatch(note -> note.matches("Column ticket has codes such as [ABC] \\d+;.*"));
  }

  @Test
  void aColumnThatIsEmptyOnlyWhenPredictingHasANote() throws IOException {
    PredictionRowPreparer rows =
        new PredictionRowPreparer(preparation(read("age", 100, row -> row % 3 + ".5")));

    rows.encode(Map.of("age", "", "size", ""));
    rows.encode(Map.of("age", "NA", "size", 1));

    assertThat(rows.notes())
        .containsExactly(
            "Column age has no value; 1.5 is used instead (2 rows).",
            "Column size has no value; 489 is used instead.");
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

  private String list(String separator) {
    return EXTRAS.stream()
        .filter(extra -> random.nextBoolean())
        .collect(Collectors.joining(separator));
  }

  /** The inputs of the first column that are not 0, in their own units. */
  private static Map<String, Double> inputs(ParsedDataset table, String cell) {
    CategoryInput column = category(table);
    float[] item =
        new PredictionRowPreparer(preparation(table)).encode(Map.of(column.name(), cell)).numbers();
    List<Feature> features = column.features();
    Map<String, Double> inputs = new HashMap<>();
    IntStream.range(0, features.size())
        .filter(i -> item[i] != 0)
        .forEach(i -> inputs.put(features.get(i).name(), features.get(i).value(item[i])));
    return inputs;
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
