package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people add to a table in a spreadsheet, and what gets lost when they save it. */
@SuppressWarnings("NullAway.Init")
class TypedTablesTest {
  private static final int ROWS = 24;

  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  /** Formats rows with a kind, a place, a length and a day. */
  private static String rows(String format) {
    return IntStream.range(0, ROWS)
        .mapToObj(i ->
            format.formatted(
                i % 2 == 0 ? "large" : "small",
                i % 3 == 0 ? "north" : "south",
                i * 1.25,
                45352 + i * i % 50))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Total,,345,2",
        "Summe:,,345,2\n",
        ",Total,345,2\n,Average,14.375,1\n\nSource: a survey\n",
      })
  void leavesOutTotalsBelowTheTable(String totals) throws IOException {
    String table = "species,place,length,width\n" + rows("%s,%s,%s,2.%4$s\n");

    try (ParsedDataset expected = tables.read(table);
        ParsedDataset read = tables.read(table + totals)) {
      assertThat(read.training().items()).isEqualTo(ROWS);
      assertThat(read.features()).isEqualTo(expected.features());
      assertThat(read.tableColumns()).isEqualTo(expected.tableColumns());
      assertThat(String.join(" ", read.warnings())).contains("not belong to the table");
    }
  }

  @Test
  void thePreviewCountsSpellingsThatLookTheSameOnce() throws IOException {
    String rows = "North,a\nOld Town,b\nOld\u00A0Town,a\nM\u00FChle,b\nMu\u0308hle,a\nNorth,b\n";
    try (ParsedDataset read = new TableFixture(folder).read("workshop,class\n" + rows.repeat(9))) {
      assertThat(TableFixture.column(read, "workshop").distinct()).isEqualTo(3);
      assertThat(read.features()).hasSize(3);
    }
  }

  @Test
  void keepsValuesThatAreCalledLikeTotals() throws IOException {
    String table = "eclipse,length\n" + "Total,1.5\nPartial,2.5\n".repeat(12) + "Total,3.5\n";

    try (ParsedDataset read = tables.read(table, "label=eclipse")) {
      assertThat(read.balance().names()).containsExactly("Partial", "Total");
      assertThat(read.training().items()).isEqualTo(25);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kind,place,Size,\n,,length,width\n",
        "Details,,Size,\nkind,place,length,width\n",
        "kind,place,length,width\n,,-,-\n",
        "A survey\n\nDetails,,Size,\nkind,place,length,width\n,,cm,-\n",
      })
  void findsTheNamesBetweenGroupsAndUnits(String header) throws IOException {
    try (ParsedDataset read = tables.read(header + rows("%s,%s,%s,2.%s\n"), "label=kind")) {
      assertThat(read.columns()).containsExactly("place", "length", "width");
      assertThat(read.training().items()).isEqualTo(ROWS);
      assertThat(read.faultCount()).isZero();
    }
  }

  @Test
  void readsDatesThatLostTheirFormat() throws IOException {
    try (ParsedDataset read =
        tables.read(
            "created_at,length,kind\n" + rows("%4$s,%3$s,%1$s\n").replace("45353", "45353.5"))) {
      ColumnPreview day = TableFixture.column(read, "created_at");
      assertThat(day.use()).isEqualTo(ColumnUse.DATE);
      assertThat(day.lowest()).isEqualTo("2024-03-01");

      PredictionRowPreparer preparer =
          new PredictionRowPreparer((TablePreparation) Objects.requireNonNull(read.preparation()));
      float[] expected = TableFixture.item(read, 1);
      assertThat(
              preparer.encode(Map.of("created_at", "2024-03-02T12:00", "length", 1.25)).numbers())
          .isEqualTo(expected);
      assertThat(preparer.encode(Map.of("created_at", 45353.5, "length", 1.25)).numbers())
          .isEqualTo(expected);
    }
  }

  @Test
  void keepsNumbersThatOnlyLookLikeDays() throws IOException {
    try (ParsedDataset read = tables.read("price,length,kind\n" + rows("%4$s,%3$s,%1$s\n"))) {
      assertThat(TableFixture.column(read, "price").use()).isEqualTo(ColumnUse.NUMBER);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2024年3月%s日", "2024년 3월 %s일", "2024/3/%s", "%s. März 2024"})
  void readsDatesOfOtherCountries(String day) throws IOException {
    String rows =
        IntStream.range(0, ROWS)
            .mapToObj(i -> "%s,%s\n".formatted(day.formatted(i + 1), i % 2 == 0 ? "a" : "b"))
            .collect(Collectors.joining());

    try (ParsedDataset read = tables.read("day,kind\n" + rows)) {
      assertThat(TableFixture.column(read, "day").lowest()).isEqualTo("2024-03-01");
      assertThat(TableFixture.column(read, "day").highest()).isEqualTo("2024-03-24");
    }
  }

  @Test
  void saysThatCommasBeforeThreeDigitsWereDecimals() throws IOException {
    String rows = "1,5;2,850;a\n2,25;3,775;b\n".repeat(9);

    try (ParsedDataset read = tables.read("length;weight;kind\n" + rows)) {
      assertThat(read.warnings()).contains("In column weight, 2,850 was read as 2.85.");
    }
  }

  @ParameterizedTest
  @CsvSource({"%02d/03/2024", "03/%02d/2024"})
  void takesDatesForDaysInARow(String day) throws IOException {
    String rows =
        IntStream.rangeClosed(1, 12)
            .mapToObj(i -> day.formatted(i) + (i % 2 == 0 ? ",a\n" : ",b\n"))
            .collect(Collectors.joining());

    try (ParsedDataset read = tables.read("day,kind\n" + rows)) {
      assertThat(TableFixture.column(read, "day").highest()).isEqualTo("2024-03-12");
    }
  }
}
