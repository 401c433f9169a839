package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New rows from another program than the training data. */
@SuppressWarnings("NullAway.Init")
class TableRowsTest {
  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  private static String rows(String format) {
    return IntStream.range(0, 24)
        .mapToObj(i -> format.formatted(i % 2 == 0 ? "large" : "small", i * 1.25, i * i % 29 + 1))
        .collect(Collectors.joining());
  }

  @Test
  void findsColumnsWhoseNamesAnotherProgramChanged() throws IOException {
    String rows = rows("%2$s,%3$s,%1$s\n");
    try (ParsedDataset read = tables.read("bill_length_mm,x_1,kind\n" + rows);
        TableRows same = open("Kind,Bill Length (mm),x.1\nlarge,30,12\n");
        TableRows other = open("x1,x.1,bill length mm\n1,2,30\n")) {
      TablePreparation preparation = (TablePreparation) Objects.requireNonNull(read.preparation());
      PredictionRowPreparer preparer = same.preparer(preparation, DateOrder.AS_TRAINED);
      float[] expected =
          new PredictionRowPreparer(preparation)
              .encode(Map.of("bill_length_mm", 30, "x_1", 12))
              .numbers();

      assertThat(preparer.encode(same.next().orElseThrow()).numbers()).isEqualTo(expected);
      assertThat(preparer.notes()).isEmpty();
      PredictionRowPreparer unclear = other.preparer(preparation, DateOrder.AS_TRAINED);
      unclear.encode(other.next().orElseThrow());
      assertThat(unclear.notes()).singleElement().asString().contains("There is no column x_1");
    }
  }

  /** The training table skips such a row, too. */
  @Test
  void givesNoAnswerToTotals() throws IOException {
    String rows = rows("%1$s,%3$s,%2$s\n");
    try (ParsedDataset read = tables.read("kind,size,length\n" + rows, "label=kind");
        TableRows with = open("name,size,length\nOne,1,2\nTwo,,3\nSumme:,1,5\n", read);
        TableRows only = open("name,size,length\nTotal,1,2\n", read)) {
      PredictionRowPreparer preparer =
          with.preparer(
              (TablePreparation) Objects.requireNonNull(read.preparation()), DateOrder.AS_TRAINED);
      assertThat(with.next().orElseThrow()).containsEntry("name", "One");
      assertThat(with.next().orElseThrow()).containsEntry("name", "Two");
      assertThat(with.next()).isEmpty();
      assertThat(preparer.notes())
          .containsExactly("One line that does not belong to the table was skipped.");
      assertThat(only.next()).isPresent();
    }
  }

  @Test
  void answersRowsWhoseWordForTotalsIsAKnownValue() throws IOException {
    String table = "eclipse,length,kind\n" + "Total,1.5,a\nPartial,2.5,b\n".repeat(12);
    try (ParsedDataset read = tables.read(table);
        TableRows rows = open("eclipse,length\nPartial,1\nTotal,2\n", read)) {
      assertThat(rows.next()).isPresent();
      assertThat(rows.next()).isPresent();
    }
  }

  private TableRows open(String text, ParsedDataset trained) throws IOException {
    return TableRows.open(
        tables.file("new" + text.hashCode() + ".csv", text),
        folder,
        (TablePreparation) Objects.requireNonNull(trained.preparation()));
  }

  private TableRows open(String text) throws IOException {
    return TableRows.openWith(tables.file("rows" + text.hashCode() + ".csv", text), folder, null);
  }

  @Test
  void saysWhatDatesOfNewRowsMean() throws IOException {
    try (ParsedDataset read =
            tables.read("date,length,kind\n" + rows("2024-03-%3$02d,%2$s,%1$s\n"));
        TableRows rows = open("date,length\n03/01/2024,1\n03/02/2024,2\n03/05/2024,2\n")) {
      TablePreparation preparation = (TablePreparation) Objects.requireNonNull(read.preparation());
      PredictionRowPreparer preparer = rows.preparer(preparation, DateOrder.AS_TRAINED);

      assertThat(preparer.encode(rows.next().orElseThrow()).numbers())
          .isEqualTo(
              new PredictionRowPreparer(preparation)
                  .encode(Map.of("date", "2024-03-01", "length", 1))
                  .numbers());
      assertThat(preparer.notes())
          .containsExactly("In column date, 03/01/2024 was read as 2024-03-01.");
    }
  }
}
