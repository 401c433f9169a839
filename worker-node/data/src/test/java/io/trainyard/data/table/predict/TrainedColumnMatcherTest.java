package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New tables for models whose training table could be read only with options. */
@SuppressWarnings("NullAway.Init")
class TrainedColumnMatcherTest {
  private static final String WORDS = "red,round,cherry\nblue,square,crate\n".repeat(20);

  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  /** The numbers that the network receives for each row of a new table. */
  private List<float[]> encode(ParsedDataset trained, String file, String text) throws IOException {
    TablePreparation preparation = (TablePreparation) trained.preparation();
    assertThat(preparation).isNotNull();
    List<float[]> items = new ArrayList<>();
    try (TableRows rows = TableRows.open(tables.file(file, text), folder, preparation)) {
      PredictionRowPreparer preparer = rows.preparer(preparation, DateOrder.AS_TRAINED);
      for (Optional<Map<String, String>> row = rows.next(); row.isPresent(); row = rows.next()) {
        items.add(preparer.encode(row.get()).numbers());
      }
      assertThat(preparer.notes()).isEmpty();
    }
    return items;
  }

  @Test
  void wordsWithoutAHeaderAreNotTakenForOne() throws IOException {
    try (ParsedDataset trained = tables.read(WORDS, "header=false", "label=3")) {
      float[] red = TableFixture.item(trained, 0);
      float[] blue = TableFixture.item(trained, 1);

      assertThat(encode(trained, "new.csv", "blue,square\nred,round\n")).containsExactly(blue, red);
      assertThat(encode(trained, "new.csv", "red,round,cherry\n")).containsExactly(red);
      assertThat(encode(trained, "new.csv", "colour,form\nred,round\nblue,square\n"))
          .containsExactly(red, blue);
    }
  }

  @Test
  void wordsAreNotTakenForTheNamesThatTheTrainingTableHad() throws IOException {
    try (ParsedDataset trained = tables.read("colour,form,thing\n" + WORDS, "label=thing")) {
      float[] blue = TableFixture.item(trained, 1);

      assertThat(encode(trained, "new.csv", "blue,square\n")).containsExactly(blue);
      assertThat(encode(trained, "new.csv", "FORM,colour\nsquare,blue\n")).containsExactly(blue);
    }
  }

  @Test
  void numbersAreNamesIfTheTrainingTableHadThem() throws IOException {
    String table = "10,20,kind\n" + "1.5,2.5,a\n3.5,1.5,b\n".repeat(20);
    try (ParsedDataset trained = tables.read(table, "header=true")) {
      float[] first = TableFixture.item(trained, 0);

      assertThat(encode(trained, "new.csv", "10,20\n1.5,2.5\n")).containsExactly(first);
      assertThat(encode(trained, "new.csv", "1.5,2.5\n")).containsExactly(first);
    }
  }

  @Test
  void numbersThatCanBeReadInTwoWaysAreReadAsInTheTraining() throws IOException {
    String table = "width\tkind\n" + "1,250\ta\n3,500\tb\n".repeat(20);
    try (ParsedDataset trained = tables.read(table, "decimalComma=true")) {
      assertThat(TableFixture.value(trained, 0, 0)).isCloseTo(1.25, within(1e-6));
      float[] first = TableFixture.item(trained, 0);

      assertThat(encode(trained, "new.tsv", "width\tx\n1,250\t0\n")).containsExactly(first);
      assertThat(encode(trained, "new.csv", "width;x\n1,250;0\n")).containsExactly(first);
      assertThat(encode(trained, "new.csv", "width,x\n1.250,0\n")).containsExactly(first);
      assertThat(
              encode(
                  trained,
                  "new.arff",
                  "@relation r\n@attribute width numeric\n@attribute x numeric\n@data\n1.250,0\n"))
          .containsExactly(first);
    }
  }

  @Test
  void anUnusualDelimiterIsKnownFromTheTraining() throws IOException {
    String table = "1, 2|3, 4|a\n5, 6|7, 8|b\n".repeat(20);
    try (ParsedDataset trained = tables.read(table, "delimiter=|", "header=false", "label=3")) {
      assertThat(encode(trained, "new.csv", "1, 2|3, 4\n5, 6|7, 8\n"))
          .containsExactly(TableFixture.item(trained, 0), TableFixture.item(trained, 1));
    }
  }
}
