package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.kind.Item;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New rows that pandas or a spreadsheet has read and saved again. */
@SuppressWarnings("NullAway.Init")
class RewrittenRowsTest {
  @TempDir Path folder;

  private TablePreparation trainedOn(String... cells) throws IOException {
    String rows =
        IntStream.range(0, 60)
            .mapToObj(i ->
                "\"%s\",%s,%s\n"
                    .formatted(cells[i % cells.length], i * 37 % 61 + 0.5, i % 7 < 3 ? "a" : "b"))
            .collect(Collectors.joining());
    try (ParsedDataset read = new TableFixture(folder).read("x,size,kind\n" + rows, "label=kind")) {
      return (TablePreparation) Objects.requireNonNull(read.preparation());
    }
  }

  private float[] item(TablePreparation model, String cell, DateOrder dates) throws IOException {
    try (TableRows rows =
        TableRows.open(
            new TableFixture(folder).file("new.csv", "x,size\n\"" + cell + "\",1.5\n"),
            folder,
            model)) {
      return rows.preparer(model, dates).encode(rows.next().orElseThrow()).numbers();
    }
  }

  /** The cell stands for the first trained one, or for none of them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          yes;no;no                           | 1.0                 | true
          yes;no;no                           | 1.5                 | false
          2026-03-24;2026-05-01;2026-06-02    | 20260324.0          | true
          1965-03-24;1975-05-01;1985-06-02    | 24.03.65            | true
          1965-03-24;1975-05-01;1985-06-02    | 24.03.2065          | false
          3/4/2026;5/21/2026;6/2/2026         | 04.03.2026          | true
          06:00;12:10;17:45                   | 0 days 06:00:00     | true
          06:00;12:10;17:45                   | 1899-12-30T06:00:00 | true
          06:00;12:10;17:45                   | 2027-01-01 06:00:00 | true
              06:00;12:10;17:45                   | 1798783200000       | true
              00:00;12:10;17:45                   | 2027-01-01          | false
              06:00;12:10;17:45                   | 0.25                | true
          06:00;12:10;17:45                   | 1 days 06:00:00     | false
          None;some;some;many                 | ''                  | true
          true;false;maybe                    | WAHR                | true
          1.50;big;small                      | 1.5                 | true
          1.50;1.500;big;small;tiny           | 1.5                 | false
          10%;big;small                       | 10.00%              | true
          3.1;big;small                       | 3.10                | false
              1945-03-24;1955-05-01;1950-06-02    | 24.03.45            | true
              1920-03-24;1925-05-01;1930-06-02    | 24.03.20            | false
              10%;big;small                       | 10 kg               | false
          1-2;3-5;more;less                   | 02-Jan              | true
          1-2;3-5;more;less                   | 01. Feb             | true
          1-2;2-1;more;less                   | 02-Jan              | false
          8:30;early;late                     | 08:30:00            | true
          2026-03;early;late                  | Mar-26              | true
          """)
  void aCellKeepsItsMeaning(String trained, String cell, boolean same) throws IOException {
    String[] cells = trained.split(";", -1);
    TablePreparation model = trainedOn(cells);

    assertThat(model.learnedColumns()).contains("x");
    assertThat(
            Arrays.equals(
                item(model, cell, DateOrder.AS_TRAINED),
                item(model, cells[0], DateOrder.AS_TRAINED)))
        .isEqualTo(same);
  }

  @ParameterizedTest
  @CsvSource({"AS_TRAINED, 2026-03-04", "MONTH_FIRST, 2026-03-04", "DAY_FIRST, 2026-04-03"})
  void theOrderOfDayAndMonthCanBeGiven(DateOrder order, String meaning) throws IOException {
    TablePreparation model = trainedOn("1/13/2026", "5/21/2026", "6/2/2026");
    Item row = new Item.Row(Map.of("x", "03/04/2026", "size", 1.5));

    assertThat(item(model, meaning, order))
        .isEqualTo(item(model, "03/04/2026", order))
        .isEqualTo(new TableItemPreparer(model).reading(order).prepare(row).content().numbers());
  }

  @Test
  void codesThatAreRareOnlyByChanceAreLearned() throws IOException {
    Random random = new Random(1);
    String rows =
        random
            .ints(1600, 0, 250)
            .mapToObj(code -> "S" + code + "," + (code % 7 + random.nextDouble()) + "\n")
            .collect(Collectors.joining());
    try (ParsedDataset read =
        new TableFixture(folder).read("store,sales\n" + rows, "label=sales")) {
      InputColumn store =
          ((TablePreparation) Objects.requireNonNull(read.preparation())).inputs().get(0);

      assertThat(((InputColumn.CategoryInput) store).values()).hasSizeGreaterThan(244);
    }
  }

  @ParameterizedTest
  @CsvSource({"'', true", "2022-04-23, false", "04/08/2022, false"})
  void refusesDatesThatASpreadsheetHasSwapped(String further, boolean swapped) {
    List<String> cells =
        List.of(
            "2022-03-03",
            "2022-04-08",
            "2022-12-01",
            "23/06/2022",
            "13/01/2022",
            "31/12/2022",
            further);

    Throwable refusal = catchThrowable(() -> SwappedDates.check("day", cells));

    if (swapped) {
      assertThat(refusal).hasMessageContaining("2022-04-08 probably means 2022-08-04");
    } else {
      assertThat(refusal).isNull();
    }
  }
}
