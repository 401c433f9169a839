package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Writes small tables and reads them as datasets. */
final class TableFixture {
  private final Path folder;

  TableFixture(Path folder) {
    this.folder = folder;
  }

  DatasetFile file(String name, byte[] bytes) throws IOException {
    return new DatasetFile(Files.write(folder.resolve(name), bytes), name);
  }

  DatasetFile file(String name, String text) throws IOException {
    return file(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads a table with options such as {@code label=kind}. */
  ParsedDataset read(String text, String... options) throws IOException {
    return read(file("table.csv", text), Optional.empty(), options);
  }

  ParsedDataset read(DatasetFile table, Optional<DatasetFile> test, String... options)
      throws IOException {
    Map<String, String> fields = new java.util.HashMap<>();
    for (String option : options) {
      fields.put(option.split("=", 2)[0], option.split("=", 2)[1]);
    }
    return TableDatasetReader.read(
        table, test, UploadOptions.of(fields), folder, limits(), HoldOut.NONE);
  }

  static StagingLimits limits() {
    return new StagingLimits(1 << 30, () -> {});
  }

  Path folder() {
    return folder;
  }

  /** The numbers of an item as they are stored. */
  static float[] item(ParsedDataset table, long index) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(table.training().itemBytes());
    table.training().read(index, item);
    float[] numbers = new float[item.capacity() / Float.BYTES];
    item.flip().asFloatBuffer().get(numbers);
    return numbers;
  }

  /** The number of an item as it was in the file. */
  static double value(ParsedDataset table, long index, int feature) throws IOException {
    return table.features().get(feature).value(item(table, index)[feature]);
  }

  static ColumnPreview column(ParsedDataset table, String name) {
    return table.tableColumns().stream()
        .filter(column -> column.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
