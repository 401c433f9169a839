package io.trainyard.data.table.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trainyard.contract.codec.Csv;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.predict.TableRows;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares every cell with the value that pyarrow, DuckDB or Polars was given. */
@Tag("long")
class ParquetWritersIT {
  @TempDir Path folder;

  @Test
  void readsAllUsualTypesEncodingsAndCompressions() throws Exception {
    List<Path> files = WrittenTables.write("types", folder);

    assertThat(files).hasSize(35);
    assertCells(files.get(0), rows(files.get(0)));
    Set<String> compared = new HashSet<>();
    for (Path file : files) {
      try (ConvertedFile converted = ConvertedFile.of(DatasetFile.of(file, "a"), folder)) {
        // Most files become the same text, whose cells need only one comparison.
        if (compared.add(Files.readString(converted.path()))) {
          assertCells(file, rows(converted));
        }
        assertThat(converted.unreadColumns())
            .as("%s", file)
            .containsExactly("tags", "counts", "photo", "home.rooms");
      }
    }
  }

  @Test
  void readsTheUuidsAndDurationsOfDuckDb() throws Exception {
    Path file = WrittenTables.write("rare_types", folder).get(0);

    assertCells(file, rows(file));
  }

  @Test
  void readsPartitionedFolders() throws Exception {
    List<Path> tables = WrittenTables.write("parts", folder);

    assertThat(tables).hasSize(4);
    for (Path table : tables) {
      List<Map<String, String>> rows = rows(zip(table));
      rows.sort(Comparator.comparing(row -> Integer.valueOf(row.getOrDefault("row", ""))));
      assertCells(table, rows);
    }
  }

  @Test
  @Tag("release")
  void readsThePageOf75MegabytesThatDuckDbWritesForReviews() throws Exception {
    Path file = WrittenTables.write("reviews", folder).get(0);

    try (TableText text = TableText.open(DatasetFile.of(file, "a"), folder);
        BufferedReader lines = new BufferedReader(text.reader())) {
      assertThat(lines.readLine()).isEqualTo("review");
      for (int i = 0; i < 55_000; i++) {
        assertThat(lines.readLine())
            .isEqualTo("Review " + i + ": " + "it works well ".repeat(97) + ".");
      }
      assertThat(lines.readLine()).isNull();
    }
  }

  private static void assertCells(Path table, List<Map<String, String>> rows) throws IOException {
    JsonNode expected = new ObjectMapper().readTree(table.resolveSibling("expected.json").toFile());
    assertThat(rows.get(0)).as("%s", table).hasSize(expected.size());
    for (Map.Entry<String, JsonNode> column : expected.properties()) {
      assertThat(rows).hasSize(column.getValue().size());
      for (int i = 0; i < rows.size(); i++) {
        JsonNode value = column.getValue().get(i);
        String cell = rows.get(i).getOrDefault(column.getKey(), "no such column");
        // An assertion for each of millions of cells would take longer than reading them.
        if (value.isNumber()
            ? Double.compare(Double.parseDouble(cell), value.asDouble()) != 0
            : !cell.equals(value.asText())) {
          fail("%s, column %s, row %d: %s instead of %s", table, column.getKey(), i, cell, value);
        }
      }
    }
  }

  private List<Map<String, String>> rows(Path file) throws IOException {
    List<Map<String, String>> rows = new ArrayList<>();
    try (TableRows table = TableRows.openWith(DatasetFile.of(file, "a"), folder, null)) {
      for (Optional<Map<String, String>> row = table.next(); row.isPresent(); row = table.next()) {
        rows.add(row.get());
      }
    }
    return rows;
  }

  /** Without the profile of the columns, which is the same for the same cells. */
  private static List<Map<String, String>> rows(ConvertedFile converted) throws IOException {
    List<Map<String, String>> rows = new ArrayList<>();
    try (BufferedReader text = Files.newBufferedReader(converted.path())) {
      Iterator<List<String>> lines = Csv.rows(text, ',');
      List<String> names = lines.next();
      while (lines.hasNext()) {
        Map<String, String> row = new HashMap<>();
        Iterator<String> cell = lines.next().iterator();
        names.forEach(name -> row.put(name, cell.hasNext() ? cell.next() : ""));
        assertThat(cell).as("cells without a column").isExhausted();
        rows.add(row);
      }
    }
    return rows;
  }

  private Path zip(Path table) throws IOException {
    Path zip = folder.resolve("parts.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip));
        Stream<Path> files = Files.walk(table)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new ZipEntry(table.relativize(file).toString()));
        Files.copy(file, out);
      }
    }
    return zip;
  }
}
