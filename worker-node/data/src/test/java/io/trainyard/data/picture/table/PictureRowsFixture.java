package io.trainyard.data.picture.table;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PictureData;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/** Makes tables of pictures, reads them, and answers their rows. */
abstract class PictureRowsFixture {
  static final int SIDE = 16;
  static final int PIXELS = SIDE * SIDE;
  static final int ROWS = 40;

  @TempDir Path folder;

  /** A soft spot at a random place, with black corners. */
  static int[] spot(int seed) {
    Random random = new Random(seed * 7919L);
    double row = 5 + 6 * random.nextDouble();
    double column = 5 + 6 * random.nextDouble();
    return IntStream.range(0, PIXELS)
        .map(at ->
            (int)
                Math.max(
                    0, 255 - 50 * Math.hypot(Math.floorDiv(at, SIDE) - row, at % SIDE - column)))
        .toArray();
  }

  static String joined(int[] values, String separator) {
    return IntStream.of(values).mapToObj(Integer::toString).collect(Collectors.joining(separator));
  }

  static String names(IntFunction<String> name) {
    return IntStream.range(0, PIXELS).mapToObj(name).collect(Collectors.joining(","));
  }

  static String lines(IntFunction<String> line) {
    return IntStream.range(0, ROWS).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
  }

  static String labelFirst() {
    return lines(row -> row % 3 + "," + joined(spot(row), ","));
  }

  static String kaggle() {
    return "label," + names(at -> "pixel" + at) + "\n" + labelFirst();
  }

  DatasetFile file(byte[] content) throws IOException {
    return DatasetFile.of(Files.write(Files.createTempFile(folder, "given", ""), content), "data");
  }

  DatasetFile file(String text) throws IOException {
    return file(text.getBytes(StandardCharsets.UTF_8));
  }

  ParsedDataset read(String text, String... options) throws IOException {
    return read(file(text), Optional.empty(), options);
  }

  /** Takes the names and the values of options in turn. */
  ParsedDataset read(DatasetFile file, Optional<DatasetFile> test, String... options)
      throws IOException {
    Map<String, String> fields = new HashMap<>();
    for (int at = 0; at < options.length; at += 2) {
      fields.put(options[at], options[at + 1]);
    }
    return DataKinds.read(
        new Upload(
            Upload.SentAs.TABLE,
            file,
            test,
            UploadOptions.of(fields),
            folder,
            new StagingLimits(1 << 28, () -> {})));
  }

  static int[] item(IndexedItems items, int index) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(items.itemBytes());
    items.read(index, bytes);
    return IntStream.range(0, bytes.capacity()).map(at -> bytes.get(at) & 0xFF).toArray();
  }

  static List<String> codes(ParsedDataset dataset) {
    return dataset.arrangement().warnings().stream().map(DataWarning::code).toList();
  }

  static ItemPreparer preparerOf(ParsedDataset dataset) {
    return DataKinds.of(dataset).preparer(dataset.training().itemShape());
  }

  /** Like a model of MNIST, it knows no columns. */
  static ItemPreparer plainPreparer() {
    return new PictureData(PicturePreparation.of(PicturePreparation.Fit.PAD))
        .preparer(ItemShape.of(SIDE, SIDE));
  }

  static int[] pixels(PreparedItem item) {
    float[] numbers = item.content().numbers();
    return IntStream.range(0, numbers.length).map(at -> Math.round(255 * numbers[at])).toArray();
  }

  Answers answer(ItemPreparer preparer, DatasetFile file) throws IOException {
    Answers answers = new Answers();
    var _ = preparer.read(file, folder, List.of(), answers);
    return answers;
  }

  /** The pixels and the true labels of new rows. */
  static final class Answers implements ItemSink {
    final List<int[]> items = new ArrayList<>();
    final List<String> labels = new ArrayList<>();
    List<String> columns = List.of();
    private int label = -1;

    @Override
    public void begin(List<String> names, @Nullable LabelColumn column) {
      columns = names;
      label = column == null ? -1 : column.index();
    }

    @Override
    public void add(String name, List<String> cells, PendingItem item) throws IOException {
      items.add(pixels(item.prepare()));
      labels.add(label < 0 ? "" : cells.get(label));
    }

    @Override
    public void addIndependent(String name, List<String> cells, long bytes, IndependentItem item)
        throws IOException {
      add(name, cells, item.start());
    }

    @Override
    public void flush() {}
  }
}
