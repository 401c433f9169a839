package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.file.Path;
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

/** What a model of prices says about new rows whose cells differ from those that it learned. */
class UnitsAndGapsTest {
  private static final String NO_RANGE = ImportNote.CELL_FILLED_BEYOND_RANGE.sentence();

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "'# kg', 154 lb, 69.853",
    "'# kg', 8000g, 8",
    "'#°C', -4 °F, -20",
    "'#°F', 10 °C, 50",
    "'#%', 8 ‰, 0.8",
    "'# mph', 100 km/h, 62.137"
  })
  void convertsAnotherUnit(String form, String cell, double value) throws IOException {
    PredictionRowPreparer rows = trainedOn(i -> form.replace("#", size(i)));

    assertThat(input(rows, cell)).isCloseTo(input(rows, value), within(1e-4f));
    assertThat(rows.notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "$#, 8 €, $",
    "'# CAD', 8 AUD, CAD",
    "'# CAD', $8 AUD, CAD",
    "'# ft', 8 Ft, ft",
    "'# kg', 8 l, kg",
    "'# kg', 11 stone, kg"
  })
  void refusesAUnitThatCannotBeConverted(String form, String cell, String learned)
      throws IOException {
    PredictionRowPreparer rows = trainedOn(i -> form.replace("#", size(i)));

    assertThatThrownBy(() -> input(rows, cell))
        .hasMessage(ImportNote.CELL_UNIT_REFUSED.sentence("size", cell, learned));
  }

  @ParameterizedTest
  @CsvSource({
    "'# kg', 8kg",
    "'# kg', 8",
    "'# kg', ' .5 kg '",
    "'# kg', (8 kg)",
    "'# lb', 8 lbs",
    "'# €', EUR 8",
    "$#, 8 USD",
    "CHF #, Fr. 8.-",
    "'#', 8 kg"
  })
  void saysNothingAboutAnotherSpellingOrABareNumber(String form, String cell) throws IOException {
    assertThat(notes(trainedOn(i -> form.replace("#", size(i))), cell)).isEmpty();
  }

  @Test
  void knowsTheUnitIfTheFirstRowsHaveGaps() throws IOException {
    PredictionRowPreparer rows = trainedOn(i -> i < 20 ? "" : size(i) + " kg");

    assertThat(input(rows, "8000 g")).isEqualTo(input(rows, 8));
  }

  @Test
  void aStrayUnitIsNotThatOfTheColumn() throws IOException {
    assertThat(notes(trainedOn(i -> i == 70 ? "5%" : size(i)), "0.5")).isEmpty();
  }

  @Test
  void aColumnOfMixedUnitsTakesEachOfThem() throws IOException {
    PredictionRowPreparer rows =
        trainedOn(
            i -> size(i) + (i % 2 == 0 ? " hp" : " PS"),
            "label=price",
            "columnUses={\"size\":\"NUMBER\"}");

    assertThat(List.of("8 hp", "8 PS")).flatMap(cell -> notes(rows, cell)).isEmpty();
  }

  @Test
  void theRangeDoesNotHoldForAnEmptyUnreadableOrMissingCell() throws IOException {
    PredictionRowPreparer rows = trainedOn(UnitsAndGapsTest::size);

    assertThat(notes(rows, "")).hasSize(2).endsWith(NO_RANGE);
    assertThat(notes(rows, "heavy")).hasSize(2).endsWith(NO_RANGE);
    assertThat(rows.start(Map.of("distance", "")).sentences()).hasSize(3).endsWith(NO_RANGE);
  }

  @Test
  void theRangeHoldsForGapsThatWereLearned() throws IOException {
    PredictionRowPreparer rows = trainedOn(i -> i % 5 == 3 ? "" : size(i));

    assertThat(notes(rows, "")).containsExactly(ImportNote.CELL_EMPTY.sentence("size"));
  }

  @Test
  void theNotesOfATableCountItsFilledCells() throws IOException {
    PredictionRowPreparer rows = trainedOn(UnitsAndGapsTest::size);

    List.of("", "8", "").forEach(cell -> rows.encode(Map.of("size", cell, "distance", 5)));

    assertThat(rows.notes()).hasSize(2).allMatch(note -> note.endsWith(" (2 rows)."));
    assertThat(rows.notes().get(0)).startsWith("Column size has no value");
  }

  private static float input(PredictionRowPreparer rows, Object size) {
    return rows.encode(Map.of("size", size, "distance", 5)).numbers()[0];
  }

  private static String size(int row) {
    return row * 7 % 31 + ".5";
  }

  private static List<String> notes(PredictionRowPreparer rows, String size) {
    return rows.start(Map.of("size", size, "distance", 5)).sentences();
  }

  private PredictionRowPreparer trainedOn(IntFunction<String> size) throws IOException {
    return trainedOn(size, "label=price");
  }

  /** With invented examples, as in a stored model. */
  private PredictionRowPreparer trainedOn(IntFunction<String> size, String... options)
      throws IOException {
    String table =
        IntStream.range(0, 100)
            .mapToObj(i -> "%s,%d.5,%d.25".formatted(size.apply(i), i % 13, i * 37 % 101))
            .collect(Collectors.joining("\n", "size,distance,price\n", "\n"));
    try (ParsedDataset read = new TableFixture(folder).read(table, options)) {
      return new PredictionRowPreparer(
          InventedExamples.of((TablePreparation) Objects.requireNonNull(read.preparation())));
    }
  }
}
