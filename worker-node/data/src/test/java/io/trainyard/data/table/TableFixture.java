package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Writes small tables and reads them as datasets. */
public final class TableFixture {
  private final Path folder;

  public TableFixture(Path folder) {
    this.folder = folder;
  }

  public DatasetFile file(String name, byte[] bytes) throws IOException {
    return DatasetFile.of(Files.write(folder.resolve(name), bytes), name);
  }

  public DatasetFile file(String name, String text) throws IOException {
    return file(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads a table with options such as {@code label=kind}. */
  public ParsedDataset read(String text, String... options) throws IOException {
    return read(file("table.csv", text), Optional.empty(), options);
  }

  public ParsedDataset read(DatasetFile table, Optional<DatasetFile> test, String... options)
      throws IOException {
    Map<String, String> fields = new java.util.HashMap<>();
    for (String option : options) {
      fields.put(option.split("=", 2)[0], option.split("=", 2)[1]);
    }
    UploadOptions given = UploadOptions.of(fields);
    return TableFiles.read(table, test, given, folder, limits());
  }

  static StagingLimits limits() {
    return new StagingLimits(1 << 30, () -> {});
  }

  public Path folder() {
    return folder;
  }

  /** The numbers of an item as they are stored. */
  public static float[] item(ParsedDataset table, long index) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(table.training().itemBytes());
    table.training().read(index, item);
    float[] numbers = new float[item.capacity() / Float.BYTES];
    item.flip().asFloatBuffer().get(numbers);
    return numbers;
  }

  /** The items as a chunk gives them back. */
  public static List<ItemContent> contents(IndexedItems items) throws IOException {
    ChunkCodec codec =
        ChunkCodec.of(items.itemShape(), items.format(), items.texts(), items.labelCodec());
    List<ItemContent> contents = new ArrayList<>();
    codec.pack(
        items,
        LongStream.range(0, items.items()).iterator(),
        (raw, count) ->
            IntStream.range(0, count).mapToObj(codec.unpack(raw)::content).forEach(contents::add));
    return contents;
  }

  /** The first text of each item. */
  public static List<String> texts(IndexedItems items) throws IOException {
    return contents(items).stream().map(item -> item.texts().get(0)).toList();
  }

  /** The number of an item as it was in the file. */
  public static double value(ParsedDataset table, long index, int feature) throws IOException {
    return table.features().get(feature).value(item(table, index)[feature]);
  }

  public static ColumnPreview column(ParsedDataset table, String name) {
    return table.tableColumns().stream()
        .filter(column -> column.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
