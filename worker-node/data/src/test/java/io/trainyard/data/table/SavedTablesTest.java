package io.trainyard.data.table;

import static io.trainyard.data.table.RowTemplate.rows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.predict.PredictionRowPreparerTest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tables as people and their programs save them. Rows are written as a {@link RowTemplate}. */
@SuppressWarnings("NullAway.Init")
class SavedTablesTest {
  private static final String PLAIN =
      "length,width,kind\n" + rows("{2/7}.{10..99},{0/3}.{10..99},{small/large}", 12);

  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class first, as numbers | '' | {1/2},{2/7}.{10..99},{0/3}.{10..99} | 31 | 2, 3 | 1 16, 2 15
          class first, as words | '' | {s/t},{2/7}.{10..99},0.{10..99} | 13 | 2, 3 | s 7, t 6
          class in the middle | a,diagnosis,b | 2.{10..99},{B/M},0.{10..99} | 12 | a, b | B 6, M 6
          class with one row | a,kind | 2.{10..99},{s/t/s/t/s/t/s/t/u} | 13 | a | s 6, t 6, u 1
          class in mixed case | a,kind | 2.{10..99},{low/top/Low/Top} | 12 | a | low 6, top 6
          three classes | a,b,species | 4.{0..9},3.{0..9},{s/t/u} | 150 | a, b | s 50, t 50, u 50
          digits as header | 0,1,2 | 2.{10..99},0.{10..99},{0/1} | 12 | 0, 1 | 0 6, 1 6
          digits and index | ,0,1,2 | {0..},2.{10..99},0.{10..99},{0/1} | 12 | 0, 1 | 0 6, 1 6
          """)
  void findsTheClasses(
      String kind, String header, String row, int count, String columns, String classes)
      throws IOException {
    String text = (header + "\n" + rows(row, count)).stripLeading();

    assertRead(tables.file("table.csv", text), columns, classes);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          currency | price,b,kind | ${10..99}.{10..99},0.{10..99},{s/t} | 12 | price, b
          dates | date,b,kind | 2025-06-{10..},2.{10..99},{s/t} | 12 | date, b
          Unix time | time,state | {1750000000..},{s/t} | 60 | time
          German numbers | a;b;Art | {1..9}.{100..999},{10..99};{100..999},{10..99};{s/t} | 12 | a, b
          thousands with commas | a,b,kind | "{10..99},{1..9}00","{1..9},{1..9}00",{s/t} | 12 | a, b
          thousands with dots | a;b;Art | {640/23.700/18.000/71.250/35.900};{0..6};{s/t} | 12 | a, b
          -999 for missing | a,kind | {2.3/7.15/2.61/-999/2.08/7.4/7.92},{s/t} | 60 | a
          tiny and huge | tiny,huge,kind | 0.00{1000..1999},{200000..299999}.5,{s/t} | 300 | tiny, huge
          row numbers | id,noise,kind | {1..},0.{100..999},{s/t} | 300 | noise
          words | a,colour,kind | 2.{10..99},{blue/blue/pink/pink},{s/t} | 12 | a, colour
          TRUE and FALSE | a,wild,kind | 2.{10..99},{TRUE/TRUE/FALSE/FALSE},{s/t} | 12 | a, wild
          column called Na | Na,Mg,kind | 2.{10..99},0.{10..99},{s/t} | 12 | Na, Mg
          y as a coordinate | x,y,kind | 2.{10..99},0.{10..99},{s/t} | 12 | x, y
          trailing commas | a,b,kind, | 2.{10..99},0.{10..99},{s/t}, | 12 | a, b
          comment | '# from a scale\na,b,kind' | 2.{10..99},0.{10..99},{s/t} | 12 | a, b
          R write.csv | "","A","B","Kind" | "{1..}",2.{10..99},0.{10..99},"{s/t}" | 12 | A, B
          R row names | "","A","B","Kind" | "leaf {1..}",2.{10..99},0.{10..99},"{s/t}" | 12 | A, B
          R write.table | "A" "B" "Kind" | "{1..}" 2.{10..99} 0.{10..99} "{s/t}" | 12 | A, B
          R write.table, commas | "A","B","Kind" | "{1..}",2.{10..99},0.{10..99},"{s/t}" | 12 | A, B
          """)
  void findsTheColumns(String kind, String header, String row, int count, String columns)
      throws IOException {
    DatasetFile file = tables.file("table.csv", header + "\n" + rows(row, count));

    assertRead(file, columns, "s " + count / 2 + ", t " + count / 2);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          umlauts in classes | a,b,kind | 2.{10..99},0.{10..99},{Mähne/Möhre} | a, b | Mähne 6, Möhre 6
          umlaut in the header | Höhe,b,Art | 2.{10..99},0.{10..99},{s/t} | Höhe, b | s 6, t 6
          decimal commas | a;b;Art | 2,{10..99};0,{10..99};{s/t} | a, b | s 6, t 6
          title line | 'Harvest of 2025\n\n\na,b,kind' | 2.{10..99},0.{10..99},{s/t} | a, b | s 6, t 6
          title rows | 'Harvest of 2025,,\n,,\n,,\na,b,kind' | 2.{10..99},0.{10..99},{s/t} | a, b | s 6, t 6
          """)
  void readsWhatExcelSavesOnWindows(
      String kind, String header, String row, String columns, String classes) throws IOException {
    String text = (header + "\n" + rows(row, 12)).replace("\n", "\r\n");

    assertRead(
        tables.file("table.csv", text.getBytes(Charset.forName("windows-1252"))), columns, classes);
  }

  @Test
  void readsCompressedTables() throws IOException {
    Path gzipped = folder.resolve("table.csv.gz");
    Path zipped = folder.resolve("table.zip");
    try (OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(gzipped));
        ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(zipped))) {
      gzip.write(PLAIN.getBytes(UTF_8));
      zip.putNextEntry(new ZipEntry("table.csv"));
      zip.write(PLAIN.getBytes(UTF_8));
    }

    assertRead(DatasetFile.of(gzipped, "table.csv.gz"), "length, width", "large 6, small 6");
    assertRead(DatasetFile.of(zipped, "table.zip"), "length, width", "large 6, small 6");
  }

  @Test
  void leavesOutOnlyTheNamesOfAPassengerList() throws IOException {
    String header = "survived,pclass,name,sex,age,sibsp,parch,ticket,fare,cabin,embarked\n";
    String row =
        "{0/1/0},{1..3},\"Family{1..}, {Mr/Mrs}. Given\",{male/female},{19/33/4.5//61/27/48},{0..4},"
            + "{0..2},{/ZK //B.T. }{10000..10900},{5..90}.{10..99},{///D////C}{100..300},"
            + "{S/C/S/Q/S/S/C/S/S/S/}";
    // Only the cabins on a deck stay: most passengers have none.
    String passengers = rows(row, 891).replaceAll(",\\d{3},", ",,");

    assertRead(
        tables.file("passengers.csv", (header + passengers).replace("\n", "\r\n")),
        "pclass, sex, age, sibsp, parch, ticket, fare, cabin, embarked",
        "0 594, 1 297");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rows without measurements | species,island,bill_mm,mass_g,sex \
          | {s/t/u},{North/South/West/West},{41.5,3900,MALE/36.2,3150,FEMALE/,,/48.9,5200,/44,4700,MALE} \
          | species | 7 | 344
          quoted words | "bill","tip","smoker","day","time","size" \
          | {5..50}.{10..99},{1..9}.{10..99},"{No/Yes}","{Thur/Fri/Sat/Sun}","{Dinner/Dinner/Lunch}",{1..6} \
          | time | 8 | 244
          gaps and names | mpg,cylinders,power,weight,model_year,origin,name \
          | {9..46}.{0..9},{3..8},{88.0/140.0//67.0/175.0},{1600..5100},{70..82},{s/t/u},make m{1..400} \
          | origin | 5 | 398
          """)
  void keepsAllRowsOfMixedTablesWithAChosenClass(
      String kind, String header, String row, String label, int numbers, int count)
      throws IOException {
    DatasetFile file = tables.file("table.csv", header + "\n" + rows(row, count));

    try (ParsedDataset table = tables.read(file, Optional.empty(), "label=" + label)) {
      assertThat(table.features()).hasSizeGreaterThanOrEqualTo(numbers);
      assertThat(table.training().items()).isEqualTo(count);
      PredictionRowPreparerTest.assertSameNumbers(table, file, folder);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other case | length,width,kind | {2/7}.{1..9},{0/3}.{1..9},{SMALL/LARGE}
          other order | width,length,kind | {0/3}.{1..9},{2/7}.{1..9},{small/large}
          semicolons | length;width;kind | {2/7},{1..9};{0/3},{1..9};{small/large}
          """)
  void matchesTestTables(String kind, String header, String row) throws IOException {
    DatasetFile test = tables.file("test.csv", header + "\n" + rows(row, 12));

    try (ParsedDataset both = tables.read(tables.file("train.csv", PLAIN), Optional.of(test))) {
      assertThat(both.balance().names()).containsExactly("large", "small");
      assertThat(both.test().orElseThrow().items()).isEqualTo(12);
    }
  }

  private void assertRead(DatasetFile file, String columns, String classes) throws IOException {
    try (ParsedDataset table = tables.read(file, Optional.empty())) {
      assertThat(table.columns()).containsExactly(columns.split(", "));
      assertThat(table.balance().counts())
          .extracting(count -> count.name() + " " + count.training())
          .containsExactly(classes.split(", "));
      assertThat(table.faultCount()).isZero();
      PredictionRowPreparerTest.assertSameNumbers(table, file, folder);
    }
  }
}
