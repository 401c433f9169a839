package io.trainyard.data.table.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.recording.folder.TableArchive;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParquetPartsTest {
  @TempDir Path folder;
  private final Map<String, byte[]> files = new LinkedHashMap<>();

  /** Each letter is a column, whose value is the place of the letter in the alphabet. */
  private void part(String path, String columns) throws IOException {
    ParquetBuilder part = new ParquetBuilder(CompressionCodec.UNCOMPRESSED);
    for (String name : columns.split("", 0)) {
      part.column(
          new SchemaElement(name).setType(Type.INT32),
          BytesUtils.intToBytes(name.charAt(0) - 'a' + 1));
    }
    files.put(path, part.bytes());
  }

  private DatasetFile zip() throws IOException {
    Path zip = folder.resolve("t");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue());
      }
    }
    return DatasetFile.of(zip, "t");
  }

  private DatasetFile zipOf(String paths) throws IOException {
    for (String path : paths.split(" ", 0)) {
      part(path, "ab");
    }
    return zip();
  }

  @Test
  void matchesColumnsByNameAndAddsThoseOfPartitionsInTheOrderOfTheirNumbers() throws IOException {
    part("out/m=10/part-0.parquet", "cba");
    part("out/m=2/part-0.parquet", "ab");
    part("out/m=__HIVE_DEFAULT_PARTITION__/part-0.parquet", "ab");
    part("out/_temporary/0/part-9.parquet", "xy");
    List.of(
            "out/_SUCCESS",
            "out/_metadata",
            "out/m=2/.part-0.parquet.crc",
            "out/README.txt",
            "out/m=2/part-1.parquet")
        .forEach(path -> files.put(path, new byte[0]));

    try (ConvertedFile table = ConvertedFile.of(zip(), folder)) {
      assertThat(Files.readAllLines(table.path()))
          .containsExactly(
              "a,b,m,c", "1,2,2", ",,2", "1,2,2", "1,2,10,3", ",,10", "1,2,10,3", "1,2", "", "1,2");
      assertThat(table.warnings())
          .containsExactly(
              "Columns that some Parquet files lack have gaps in their rows: c.",
              "Parquet files of 0 bytes were left out: t/out/m=2/part-1.parquet.");
    }
    assertThat(folder.toFile().list()).containsExactly("t");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "part-0.parquet _delta_log/0.json | t is a table of Delta Lake",
        "data/0.parquet metadata/v1.metadata.json | t is a table of Iceberg",
        "train.parquet test.parquet | t holds several tables",
        "data/train-0-of-1.parquet data/validation-0-of-1.parquet | t holds several tables",
        "old/part-0.parquet new/part-0.parquet | t holds several tables",
        "a.parquet b.csv | t holds 2 tables",
      })
  void refusesWhatIsNotOneTable(String paths, String message) throws IOException {
    DatasetFile zip = zipOf(paths);

    assertThatThrownBy(() -> ConvertedFile.of(zip, folder)).hasMessageStartingWith(message);
  }

  @Test
  void namesAnUnrelatedOrDamagedPart() throws IOException {
    part("customers.parquet", "ab");
    part("orders.parquet", "acd");
    assertThatThrownBy(() -> ConvertedFile.of(zip(), folder))
        .hasMessageStartingWith("t/customers.parquet and t/orders.parquet have different columns");

    files.put("orders.parquet", new byte[20]);
    assertThatThrownBy(() -> ConvertedFile.of(zip(), folder))
        .hasMessage("t/orders.parquet is damaged or cut off.");
    assertThat(folder.toFile().list()).containsExactly("t");
  }

  @ParameterizedTest
  @CsvSource({
    "y=1/a.parquet y=1/b.parquet y=2/a.parquet y=2/b.parquet, parts",
    "activity=walk/data.parquet activity=run/data.parquet README.txt, parts",
    "data_0.parquet data_1.parquet, parts",
    "0123456789abcdef0123456789abcdef-0.parquet 0123456789abcdef0123456789abcdef-1.parquet, parts",
    "0123456789abcdef0123456789abcdef.parquet f123456789abcdef0123456789abcdef.parquet, table",
    "jan.parquet feb.parquet README.md, table",
    "a/part-0.parquet a/part-1.parquet b/part-0.parquet b/part-1.parquet, recordings",
    "walk/1.parquet walk/2.parquet run/1.parquet run/2.parquet, recordings",
    "cat/1.png dog/1.png sizes.parquet, other",
  })
  void tellsPartsFromRecordingsAndPictures(String paths, String kind) throws IOException {
    DatasetFile zip = zipOf(paths);
    Optional<TableArchive> archive = TableArchive.open(zip, List.of(), false);
    boolean recordings = archive.isPresent() && archive.get().looksLikeRecordings();
    if (archive.isPresent()) {
      archive.get().close();
    }

    // Parts stay one table even where recordings are asked for.
    String table = archive.isEmpty() ? "parts" : "table";
    assertThat(recordings ? "recordings" : ParquetParts.areIn(zip) ? table : "other")
        .isEqualTo(kind);
  }

  @Test
  void readsAnyEscapedValueOfAPartition() {
    Random random = new Random(1);
    String letters = "a 1%+=/\\:ü日";
    for (int i = 0; i < 1000; i++) {
      StringBuilder value = new StringBuilder();
      random.ints(5, 0, letters.length()).forEach(at -> value.append(letters.charAt(at)));
      String escaped =
          URLEncoder.encode(value.toString(), StandardCharsets.UTF_8).replace("+", "%20");

      assertThat(new PartPath(ArchivePath.parse("k=" + escaped + "/0.parquet")).partition())
          .isEqualTo(Map.of("k", value.toString()));
    }
    assertThat(new PartPath(ArchivePath.parse("k=5%+x/0.parquet")).partition())
        .isEqualTo(Map.of("k", "5%+x"));
  }
}
