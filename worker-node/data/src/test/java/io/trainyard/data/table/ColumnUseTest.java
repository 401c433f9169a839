package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a column, by its cells. */
@SuppressWarnings("NullAway.Init")
class ColumnUseTest {
  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  /** A table with a number, a column with these cells in turn, and a class. */
  private static String table(String name, String cells, int rows) {
    String[] values = cells.split("/", -1);
    return "size\t"
        + name
        + "\tclass\n"
        + IntStream.range(0, rows)
            .mapToObj(i -> i % 5 + 0.5 + "\t" + values[i % values.length] + "\t" + (i % 3 % 2))
            .collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "1.5/2.25 > NUMBER > 1.5 > 2.25",
        "1,5/2,25 > NUMBER > 1.5 > 2.25",
        "1.234,5/20 > NUMBER > 20 > 1234.5",
        "1,234.5/20 > NUMBER > 20 > 1234.5",
        "1 234/20 > NUMBER > 20 > 1234",
        "1'234.5/20 > NUMBER > 20 > 1234.5",
        "$5/$7.50 > NUMBER > 5 > 7.5",
        "5,5 €/7 € > NUMBER > 5.5 > 7",
        "5 %/7 % > NUMBER > 5 > 7",
        "(5.5)/7 > NUMBER > -5.5 > 7",
        "5/NA/7//?/-/N.A./null/None > NUMBER > 5 > 7",
        "3/4/5/3/4/5/3/4/5/3/4/5/-999 > NUMBER > 3 > 5",
        "24.12.2026/01.02.2026 > DATE > 2026-02-01 > 2026-12-24",
        "12-24-2026/02-01-2026 > DATE > 2026-02-01 > 2026-12-24",
        "2026-12-24 17:30/2026-02-01 08:00 > DATE > 2026-02-01T08:00 > 2026-12-24T17:30",
        "24 Dec 2026/1. Februar 2026 > DATE > 2026-02-01 > 2026-12-24",
        "20261224/20260201 > DATE > 2026-02-01 > 2026-12-24",
        "17:30/08:15 > DATE > 08:15 > 17:30",
      })
  void readsNumbersAndDates(String cells, ColumnUse use, String lowest, String highest)
      throws IOException {
    try (ParsedDataset table = tables.read(table("value", cells, 60))) {
      ColumnPreview column = TableFixture.column(table, "value");

      assertThat(column.use()).isEqualTo(use);
      assertThat(column.lowest()).isEqualTo(lowest);
      assertThat(column.highest()).isEqualTo(highest);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "yes/no, YES_NO",
    "TRUE/FALSE/, YES_NO",
    "wahr/falsch, YES_NO",
    "red/green/blue, CATEGORY",
    "A11/A12/A13, CATEGORY",
    "none/mild/severe, CATEGORY",
    "5 kg/7 cm, CATEGORY",
    "same, LEFT_OUT",
    "5, LEFT_OUT",
    "/NA, LEFT_OUT",
  })
  void readsWords(String cells, ColumnUse use) throws IOException {
    try (ParsedDataset table = tables.read(table("value", cells, 60))) {
      assertThat(TableFixture.column(table, "value").use()).isEqualTo(use);
    }
  }

  @Test
  void givesEachValueOfACategoryANumber() throws IOException {
    try (ParsedDataset table = tables.read(table("colour", "red/red/green/blue/", 60))) {
      assertThat(table.features())
          .extracting(Feature::name)
          .startsWith("size", "colour=red")
          .containsExactlyInAnyOrder(
              "size", "colour=red", "colour=green", "colour=blue", "colour (empty)");
      assertThat(TableFixture.item(table, 0)).endsWith(1, 0, 0, 0);
      assertThat(TableFixture.item(table, 4)).as("a gap is a value").endsWith(0, 0, 0, 1);
      assertThat(table.columns()).containsExactly("size", "colour");
      assertThat(TableFixture.column(table, "colour").gaps()).isEqualTo(12);
    }
  }

  @Test
  void fillsGapsWithTheMedianOfTheTrainingRows() throws IOException {
    try (ParsedDataset table = tables.read(table("value", "1/2/3/1000/", 60))) {
      assertThat(TableFixture.value(table, 4, 1)).isBetween(1.999, 3.001);
    }
  }

  @Test
  void leavesOutIdsNamesAndRowNumbers() throws IOException {
    String rows =
        IntStream.range(0, 60)
            .mapToObj(i -> "%d,%d,Mr. %d,%d,k%d".formatted(i + 1, 7000 - 13 * i, i, i % 7, i % 2))
            .collect(Collectors.joining("\n"));
    try (ParsedDataset table = tables.read(",PassengerId,name,age,kind\n" + rows)) {
      assertThat(table.columns()).containsExactly("age");
      assertThat(table.warnings())
          .containsExactly(
              "Columns left out: column 1 (it counts the rows), PassengerId (it has another number"
                  + " in each row, like an id), name (it has 60 different texts in 60 rows).");
    }
  }

  @Test
  void optionsChangeTheUseOfAColumn() throws IOException {
    String text = table("floor", "1/2/3/-999", 60).replace("class", "kind");
    try (ParsedDataset table =
        tables.read(text, "columnUses={\"FLOOR\":\"CATEGORY\",\"1\":\"LEFT_OUT\"}")) {
      assertThat(table.features())
          .extracting(Feature::name)
          .containsExactlyInAnyOrder("floor=1", "floor=2", "floor=3", "floor=-999");
      assertThat(TableFixture.column(table, "size").reason()).isNull();
    }
    try (ParsedDataset table = tables.read(text, "columnUses={\"floor\":\"NUMBER\"}")) {
      assertThat(TableFixture.value(table, 3, 1)).isCloseTo(-999, within(0.01));
    }
    try (ParsedDataset table = tables.read(text, "columnUses={\"floor\":\"CLASS\"}")) {
      assertThat(table.balance().names()).containsExactly("-999", "1", "2", "3");
    }
    assertThatThrownBy(() -> tables.read(text, "columnUses={\"floor\":\"YES_NO\"}"))
        .hasMessage("Column floor has no values for the use YES_NO.");
  }

  @ParameterizedTest
  @CsvSource({
    "49.100/850, true, 49100",
    "49.100/850, false, 49.1",
    "3/4/2026, , 2026-03-04",
  })
  void saysWhichMeaningItTook(String cells, String decimalComma, String meaning)
      throws IOException {
    String[] options =
        decimalComma == null ? new String[0] : new String[] {"decimalComma=" + decimalComma};
    String text =
        "size;value;class\n"
            + IntStream.range(0, 12)
                .mapToObj(i ->
                    "%d;%s;%d"
                        .formatted(
                            i % 4,
                            meaning.startsWith("2026")
                                ? "3/" + (4 - i % 2) + "/2026"
                                : List.of(cells.split("/")).get(i % 2),
                            i % 3 % 2))
                .collect(Collectors.joining("\n"));
    try (ParsedDataset table = tables.read(text, options)) {
      ColumnPreview column = TableFixture.column(table, "value");
      if (decimalComma == null) {
        assertThat(table.warnings()).anyMatch(w -> w.contains("3/4/2026 was read as"));
      } else {
        assertThat(List.of(String.valueOf(column.lowest()), String.valueOf(column.highest())))
            .contains(meaning);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'x,y,kind', 3",
    "'kind,x,y', 1",
    "'x,diagnosis,y', 2",
    "'class,species,x', 1",
    "'a,b,c', 0",
  })
  void findsTheColumnWithTheClasses(String header, int expected) throws IOException {
    List<String> names = List.of(header.split(","));
    String rows =
        IntStream.range(0, 30)
            .mapToObj(i ->
                names.stream()
                    .map(name ->
                        switch (name) {
                          case "x", "y" -> i * 0.37 + "";
                          default -> name + (i + name.length()) % 2;
                        })
                    .collect(Collectors.joining(",")))
            .collect(Collectors.joining("\n"));
    if (expected == 0) {
      assertThatThrownBy(() -> tables.read(header + "\n" + rows))
          .hasMessageContaining("It could be one of these: a, b, c.")
          .extracting(refusal -> ((TrainyardException) refusal).problem().choices())
          .isEqualTo(List.of("a", "b", "c"));
      return;
    }
    try (ParsedDataset table = tables.read(header + "\n" + rows)) {
      assertThat(TableFixture.column(table, names.get(expected - 1)).use())
          .isEqualTo(ColumnUse.CLASS);
    }
  }
}
