package io.trainyard.data.table.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitTest {
  private static final CellParser NUMBERS = CellParser.of(NumericColumnFormat.DECIMAL_POINT);

  @TempDir Path folder;

  @Test
  void aCellIsEitherRefusedOrConvertedWithoutLoss() {
    Random random = new Random(5);
    List<String> signs = CellWords.units();
    int converted = 0;
    for (int i = 0; i < 5_000; i++) {
      Unit from = new Unit(Unit.signOf("1 " + signs.get(random.nextInt(signs.size()))), true);
      Unit to = new Unit(Unit.signOf("1 " + signs.get(random.nextInt(signs.size()))), true);
      double value = (random.nextInt(200_000) - 100_000) / 100.0;
      String cell = value + (random.nextBoolean() ? " " : "") + from.sign();

      double there = to.converting(NUMBERS).parse(cell);

      assertThat(to.refuses(cell)).as("%s in %s", cell, to).isEqualTo(Double.isNaN(there));
      if (!to.refuses(cell)) {
        converted++;
        assertThat(from.convert(there, to.sign())).as(cell).isCloseTo(value, within(1e-6));
      }
    }
    assertThat(converted).isGreaterThan(100);
  }

  @ParameterizedTest
  @CsvSource({
    "weight_kg, 500 g, 0.5",
    "Weight (g), 2 kg, 2000",
    "price_eur, $5, NaN",
    "price_eur, 5 €, 5",
    "price_kg, 5 €, 5",
    "weight_kg, 180 cm, NaN",
    "fat_per_kg, 5 g, 5",
    "pause_min, 5 s, 5",
    "weight, 5 lb, 5"
  })
  void theNameTellsTheUnitOfBareNumbers(String name, String cell, double value) {
    assertThat(Double.valueOf(Unit.of(name, "").converting(NUMBERS).parse(cell)))
        .isEqualTo(Double.valueOf(value));
  }

  @Test
  void trainingRowsAreConvertedToTheMostFrequentUnit() throws IOException {
    try (ParsedDataset read =
        new TableFixture(folder).read(table(i -> i == 0 ? "154 lb" : i + " kg"))) {
      assertThat(TableFixture.column(read, "size").highest()).startsWith("69.85");
      assertThat(TableFixture.value(read, 0, 0)).isCloseTo(69.853, within(1e-3));
      assertThat(read.warnings())
          .contains(ImportNote.READ_AS.sentence("size", "154 lb", "69.85 kg"));
    }
  }

  @Test
  void aTrainingRowInAnotherCurrencyIsFaulty() throws IOException {
    try (ParsedDataset read = new TableFixture(folder).read(table(i -> i == 3 ? "$7" : i + " €"))) {
      assertThat(read.firstFaults())
          .containsExactly(
              DatasetFault.ofLine(
                  "table.csv", 5, "size", ImportNote.FAULT_UNIT.sentence("$7", "€")));
    }
  }

  @Test
  void allRowsOfATestTableInAnotherCurrencyAreFaulty() throws IOException {
    TableFixture tables = new TableFixture(folder);
    var training = tables.file("train.csv", table(i -> i + " €"));
    var test =
        tables.file(
            "test.csv", table(i -> "$" + i).lines().limit(11).collect(Collectors.joining("\n")));

    try (ParsedDataset read = tables.read(training, Optional.of(test))) {
      assertThat(read.faultCount()).isEqualTo(10);
    }
  }

  private static String table(IntFunction<String> size) {
    return IntStream.range(0, 60)
        .mapToObj(i -> size.apply(i < 4 ? i : 4 + i * 7 % 41) + "," + (i % 3 == 0 ? "a" : "b"))
        .collect(Collectors.joining("\n", "size,class\n", "\n"));
  }
}
