package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init")
class TableDatasetReaderTest {
  private static final String HEAD = "length,width,species\n";

  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  /** Row i has the values i % 7 + 0.5 and -2.5 * i, and one of three classes. */
  private static String rows(int count) {
    return IntStream.range(0, count)
        .mapToObj(
            i -> (i % 7 + 0.5) + "," + -2.5 * i + "," + List.of("cat", "bee", "ant").get(i % 3))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void readsATableWithAHeaderAndNamedClasses() throws IOException {
    try (ParsedDataset table = tables.read(HEAD + rows(12))) {
      IndexedItems items = table.training();

      assertThat(items.items()).isEqualTo(12);
      assertThat(items.itemShape().dimensions()).containsExactly(2);
      assertThat(items.format()).isEqualTo(NumberFormat.FLOAT);
      assertThat(table.balance().names()).containsExactly("ant", "bee", "cat");
      assertThat(table.features()).extracting(Feature::name).containsExactly("length", "width");
      assertThat(table.columns()).containsExactly("length", "width");
      assertThat(table.faultCount()).isZero();
      assertThat(table.rows().get(1).values()).containsExactly("1.5", "-2.5");
      assertThat(table.rows().get(1).label()).isEqualTo("bee");
      assertThat(items.label(4)).isEqualTo(1);
      assertThat(TableFixture.value(table, 3, 0)).isCloseTo(3.5, within(1e-5));
      assertThat(TableFixture.value(table, 3, 1)).isCloseTo(-7.5, within(1e-5));
    }
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  @Test
  void standardisesNumbersByTheTrainingSplit() throws IOException {
    try (ParsedDataset table = tables.read(HEAD + rows(600))) {
      double sum = 0;
      double squares = 0;
      for (int i = 0; i < 600; i++) {
        float number = TableFixture.item(table, i)[1];
        sum += number;
        squares += number * number;
      }
      assertThat(sum / 600).isCloseTo(0, within(0.05));
      assertThat(squares / 600).isCloseTo(1, within(0.05));
    }
  }

  @Test
  void keepsSecondsApartThatAFloatCannotHold() throws IOException {
    String rows =
        IntStream.range(0, 60)
            .mapToObj(i -> (1709251200L + i) + (i < 30 ? ",before" : ",after"))
            .collect(Collectors.joining("\n"));
    try (ParsedDataset table = tables.read("time,state\n" + rows)) {
      for (int i = 1; i < 60; i++) {
        assertThat(TableFixture.item(table, i)[0] - TableFixture.item(table, i - 1)[0])
            .isCloseTo(1 / (float) table.features().get(0).deviation(), within(1e-5f));
      }
    }
  }

  @Test
  void sortsNumericClassNamesBySize() throws IOException {
    try (ParsedDataset table =
        tables.read("1.5,10\n1.5,9\n1.5,10\n2.5,9\n1.5,100\n1.5,10\n1.5,9\n2.5,100\n")) {
      assertThat(table.balance().names()).containsExactly("9", "10", "100");
      assertThat(table.training().label(0)).isEqualTo(1);
    }
  }

  @Test
  void reportsRowsOfAnotherLengthAsOneFault() throws IOException {
    String ragged = "1,2\n".repeat(3) + "1,2,3,ant\n";
    try (ParsedDataset table = tables.read(HEAD + ragged + rows(60))) {
      assertThat(table.items()).isEqualTo(60);
      assertThat(table.faultCount()).isEqualTo(4);
      assertThat(table.firstFaults())
          .extracting(DatasetFault::words)
          .containsExactly(
              "table.csv line 2 has 2 cells instead of 3, like 2 other lines",
              "table.csv line 5 has 4 cells instead of 3");
    }
  }

  @Test
  void leavesOutRowsWithoutAClass() throws IOException {
    try (ParsedDataset table = tables.read(HEAD + rows(60) + "\n1,2,\n1,2,NA\n")) {
      assertThat(table.items()).isEqualTo(60);
      assertThat(table.faultCount()).isZero();
      assertThat(table.warnings()).containsExactly("2 rows have no class and were left out.");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'width,length,species\n1,1.5,ant\n2,2.5,bee'",
    "'LENGTH,Species,width\n1.5,ANT,1\n2.5,BEE,2'",
    "'length;width;species\n1,5;1;ant\n2,5;2;bee'",
    "'1.5\t1\tant\n2.5\t2\tbee'",
  })
  void matchesATestTableByName(String test) throws IOException {
    try (ParsedDataset both =
        tables.read(
            tables.file("a.csv", HEAD + rows(12)), Optional.of(tables.file("b.csv", test)))) {
      assertThat(both.training().items()).isEqualTo(12);
      assertThat(both.balance().counts())
          .containsExactly(
              new ClassCount("ant", 4, 1),
              new ClassCount("bee", 4, 1),
              new ClassCount("cat", 4, 0));
      java.nio.ByteBuffer item = java.nio.ByteBuffer.allocate(8);
      both.test().orElseThrow().read(1, item);
      assertThat(both.features().get(0).value(item.getFloat(0))).isCloseTo(2.5, within(1e-5));
      assertThat(both.features().get(1).value(item.getFloat(4))).isCloseTo(2, within(1e-5));
    }
  }

  @Test
  void namesWhatATestTableLacks() throws IOException {
    var table = tables.file("a.csv", HEAD + rows(12));

    assertThatThrownBy(
            () -> tables.read(table, Optional.of(tables.file("b.csv", "width,species\n1,ant"))))
        .hasMessage("b.csv lacks columns that a.csv has: length.");
    try (ParsedDataset both =
        tables.read(table, Optional.of(tables.file("c.csv", HEAD + "1,2,dog\n1,2,cat")))) {
      assertThat(both.warnings()).containsExactly("Classes dog occur only in the test set.");
    }
  }

  @Test
  void holdsOutAShareOfEachClassBySeed() throws IOException {
    String text = HEAD + rows(3000) + "\n1,2,rare\n3,4,rare";
    try (ParsedDataset one = held(text, 7);
        ParsedDataset same = held(text, 7);
        ParsedDataset other = held(text, 8)) {
      assertThat(one.testItems())
          .isBetween(295L, 307L)
          .isEqualTo(one.arrangement().splits().size(Split.TEST));
      assertThat(one.balance().counts()).contains(new ClassCount("rare", 1, 1));
      assertThat(one.items()).isEqualTo(3002);
      assertThat(TableFixture.item(same, 500)).isEqualTo(TableFixture.item(one, 500));
      assertThat(other.features()).isNotEqualTo(one.features());
    }
  }

  private ParsedDataset held(String text, long seed) throws IOException {
    return TableFiles.read(
        tables.file("t.csv", text),
        Optional.empty(),
        UploadOptions.of(Map.of("testShare", "0.1", "seed", Long.toString(seed))),
        folder,
        TableFixture.limits());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "'' > is empty",
        "'\n\n' > is empty",
        "'a,b\n' > has a header but no rows",
        "'a,b\n1,x\n2,x\n3,x\n4,x\n5,x\n6,x\n7,x' > one value only, x, so",
        "'a,b\n1,x\n2,y\n3,x\n4,y\n' > too few items",
        "'a,b\n1,\"x\n2,y\n3,x\n4,y' > has only 4 rows, too few",
        "'len,wid,kind\n1,2,a\n3,4,b' > has only 2 rows, too few",
        "'len,wid,kind\n1,2,\n3,4,\n1,2,\n3,4,\n5,6,\n7,8,' > Column kind has no values, so no row",
        "'id,kind\n1,x\n2,y\n3,x\n4,x\n5,y\n6,y' > no column to learn from. id: It counts the rows",
        "'Dear Sir,\n\nhere is it, as promised.\n\nKind regards,\nAnna' > looks like a letter",
        "'one column\n1\n2\n' > only one column",
        "'kind,name\nx,a\ny,b\nx,c\ny,d\nx,e\ny,f' > no column to learn from. name: It has 6",
        "'<!DOCTYPE html><html><body>Not found</body>' > is a web page, not a table",
        "'{\"rows\": [1, 2]}' > is a JSON file, not a table",
        "'%PDF-1.7 ...' > is a PDF document, not a table",
        "'a,kind,label\n1,x,\n2,y,\n3,x,\n' > label has no values, so no row has a class",
      })
  void saysWhyATableIsRefused(String text, String reason) {
    String[] options = text.contains("label") ? new String[] {"label=label"} : new String[0];
    assertThatThrownBy(() -> tables.read(text, options))
        .hasMessageContaining(reason)
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_DATASET));
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "'\n\n' > FILE_EMPTY",
        "'a,b\n' > NO_ROWS",
        "'a,b\n1,x\n2,x\n3,x\n4,x\n5,x\n6,x\n7,x' > ONE_CLASS",
        "'a,b\n1,x\n2,y\n3,x\n4,y\n' > TOO_FEW_ITEMS",
        "'one column\n1\n2\n' > ONE_COLUMN",
        "'%PDF-1.7 ...' > NO_TABLE",
        "'a,kind,label\n1,x,\n2,y,\n3,x,\n' > CLASSES_EMPTY",
      })
  void saysWhyATableIsRefusedAsACode(String text, ReasonCode code) {
    assertThatThrownBy(() -> tables.read(text))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e ->
                assertThat(e.problem().codedReason())
                    .extracting(CodedReason::code)
                    .isEqualTo(code.name()));
  }

  @Test
  void asksForTheLabelOfATableOfQuantities() {
    String houses =
        IntStream.range(0, 60)
            .mapToObj(i -> (20.5 + 1.7 * i) + "," + (100.5 + 3.1 * i) + "\n")
            .collect(Collectors.joining());

    assertThatThrownBy(() -> tables.read("area,price\n" + houses))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e ->
                assertThat(e.problem().codedReason())
                    .extracting(CodedReason::code)
                    .isEqualTo(ReasonCode.CLASSES_UNCLEAR.name()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"label=colour", "label=4", "columnUses={\"colour\":\"NUMBER\"}"})
  void namesTheOptionWithAnUnknownColumn(String option) {
    assertThatThrownBy(() -> tables.read(HEAD + rows(9), option))
        .hasMessageContaining("among the 3 columns: length, width, species.")
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(option).startsWith(e.problem().field() + "="));
  }

  @Test
  void offersAQuantityAsTheLabel() {
    String prices =
        IntStream.range(0, 300)
            .mapToObj(i -> i % 7 + "," + (100_000 + 731 * i))
            .collect(Collectors.joining("\n"));

    assertThatThrownBy(() -> tables.read("rooms,price\n" + prices))
        .hasMessageContaining("Which column is to be predicted?")
        .hasMessageContaining("It could be one of these: rooms")
        .hasMessageContaining("price is a quantity");
  }

  @Test
  void refusesALineOfTenMegabytesWithItsPosition() {
    String text = HEAD + rows(9) + "\n1,\"" + "9".repeat(10_000_000) + "\",ant\n";

    assertThatThrownBy(() -> tables.read(text))
        .hasMessageContaining("table.csv line 11 has a cell above the limit of 1,000,000");
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  @Test
  void refusesTablesAboveTheSizeLimit() throws IOException {
    var table = tables.file("t.csv", HEAD + rows(100));

    assertThatThrownBy(() ->
            TableFiles.read(
                table,
                Optional.empty(),
                UploadOptions.NONE,
                folder,
                new StagingLimits(500, () -> {})))
        .hasMessageContaining("limit of 500 bytes");
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  @Test
  void takesTheLastColumnOfNumbersForTheClassesIfItHasTheFewestValues() throws IOException {
    String rows =
        IntStream.range(0, 60)
            .mapToObj(i -> "%d,%d,%d".formatted(i % 7, i % 9, i % 3 == 0 ? 4 : 2))
            .collect(Collectors.joining("\n"));

    try (ParsedDataset table = tables.read(rows)) {
      assertThat(table.balance().names()).containsExactly("2", "4");
    }
  }
}
