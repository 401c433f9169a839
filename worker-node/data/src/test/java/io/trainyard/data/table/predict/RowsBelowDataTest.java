package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Totals and notes below a table are no data, for training and for predictions alike. */
@SuppressWarnings("NullAway.Init")
class RowsBelowDataTest {
  private static final String HEADER = "name;size;length;kind\n";
  private static final int ROWS = 24;

  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  private static String rows() {
    StringBuilder rows = new StringBuilder(HEADER);
    for (int i = 0; i < ROWS; i++) {
      rows.append("Item %d;%d;%d;%s\n".formatted(i, i * i % 17, i % 5, i % 2 == 0 ? "a" : "b"));
    }
    return rows.toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Total;24;123;\nSource: a survey;;;\n",
        "Total;24;123;\nSource: a survey\n",
        "Total;24;123;\nA survey;;;\nof 2024;;;\n",
        "Total;24;123;\n;;;\nCreated by;Anna;;\n",
        "Total;24;123;\nMean;1;5;\n\nSource: Smith, 2020; Miller, 2021\n",
        "Source: a survey;;;\n",
        "\nA survey;;;\n",
        "* without broken items;;;\n",
        ";estimated;;\n",
        "The sizes are rough estimates.;;;\n",
        "Note: sizes in mm; lengths in cm\n",
      })
  void areNeitherLearnedFromNorAnswered(String below) throws IOException {
    try (ParsedDataset read = tables.read(rows() + below)) {
      assertThat(read.training().items()).isEqualTo(ROWS);
      assertThat(read.faultCount()).isZero();
      assertThat(read.warnings()).anySatisfy(RowsBelowDataTest::saysThatLinesWereSkipped);

      DatasetFile file = tables.file("new.csv", rows() + below);
      TablePreparation preparation = (TablePreparation) Objects.requireNonNull(read.preparation());
      try (TableRows rows = TableRows.open(file, folder, preparation)) {
        assertThat(all(rows)).hasSize(ROWS);
        assertThat(rows.preparer(preparation, DateOrder.AS_TRAINED).notes())
            .anySatisfy(RowsBelowDataTest::saysThatLinesWereSkipped);
      }
    }
  }

  private static void saysThatLinesWereSkipped(String sentence) {
    assertThat(sentence).matches(".* lines? that do(es)? not belong to the table w.* skipped.*");
  }

  private static List<Map<String, String>> all(TableRows rows) throws IOException {
    List<Map<String, String>> all = new ArrayList<>();
    for (Optional<Map<String, String>> row = rows.next(); row.isPresent(); row = rows.next()) {
      all.add(row.get());
    }
    return all;
  }

  @Test
  void newRowsWithoutMostValuesAreAnswered() throws IOException {
    String table =
        """
        name;size;length
        Smith: Anna;3;
        Smith: Bob;;
        Carl;;
        Total;3;4
        Dora;1;2
        Emil;;
        ;5;
        Frida;;
        """;
    try (TableRows rows = TableRows.openWith(tables.file("new.csv", table), folder, null)) {
      assertThat(all(rows))
          .extracting(row -> row.get("name"))
          .containsExactly(
              "Smith: Anna", "Smith: Bob", "Carl", "Total", "Dora", "Emil", "", "Frida");
    }
  }

  @Test
  void manyRowsThatLookLikeNotesAreAnsweredToTheLast() throws IOException {
    String table = "name;size;length\nAnna;1;2\n" + "Smith: Bob;;\n".repeat(120);
    try (TableRows rows = TableRows.openWith(tables.file("new.csv", table), folder, null)) {
      assertThat(all(rows)).hasSize(121);
    }
  }
}
