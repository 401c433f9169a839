package io.trainyard.data.array;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;

/** Writes NumPy files and other archives, and reads them as uploads. */
abstract class ArrayFixture {
  static final int COUNT = 12;
  static final int ROWS = 9;
  static final int COLUMNS = 8;

  @TempDir Path folder;

  static byte[] header(int version, String type, boolean columnMajor, String shape) {
    String text =
        "{'descr': '%s', 'fortran_order': %s, 'shape': %s, }   \n"
            .formatted(type, columnMajor ? "True" : "False", shape);
    ByteBuffer out = ByteBuffer.allocate(text.length() + (version == 1 ? 10 : 12));
    out.order(ByteOrder.LITTLE_ENDIAN).put(NpyHeader.MAGIC.getBytes(StandardCharsets.ISO_8859_1));
    out.put((byte) version).put((byte) 0).putShort((short) text.length());
    return out.position(version == 1 ? 10 : 12)
        .put(text.getBytes(StandardCharsets.ISO_8859_1))
        .array();
  }

  static String shape(int... lengths) {
    return IntStream.of(lengths)
        .mapToObj(String::valueOf)
        .collect(Collectors.joining(", ", "(", lengths.length == 1 ? ",)" : ")"));
  }

  /** An array whose values follow from their positions. */
  static byte[] npy(String type, IntToDoubleFunction value, int... lengths) {
    return join(header(1, type, false, shape(lengths)), values(type, value, lengths));
  }

  static byte[] values(String type, IntToDoubleFunction value, int... lengths) {
    int count = IntStream.of(lengths).reduce(1, (a, b) -> a * b);
    ByteBuffer out = ByteBuffer.allocate(count * (type.charAt(2) - '0'));
    out.order(type.startsWith(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
    for (int at = 0; at < count; at++) {
      double number = value.applyAsDouble(at);
      switch (type.substring(1)) {
        case "f4" -> out.putFloat((float) number);
        case "f8" -> out.putDouble(number);
        case "i8", "u8" -> out.putLong((long) number);
        case "i4", "u4" -> out.putInt((int) (long) number);
        case "i2", "u2" -> out.putShort((short) (long) number);
        default -> out.put((byte) (long) number);
      }
    }
    return out.array();
  }

  static byte[] join(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  /** Noise from 0 to 255, so that no two pictures are copies. */
  static int pixel(int position) {
    return new SplittableRandom(position).nextInt(256);
  }

  static byte[] pictures(int count) {
    return npy("|u1", at -> pixel(at + 1000 * count), count, ROWS, COLUMNS);
  }

  static byte[] labels(int count) {
    return npy("<i8", at -> at % 2, count);
  }

  DatasetFile zip(String name, Map<String, byte[]> entries) throws IOException {
    Path file = folder.resolve(name);
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
      for (var entry : new TreeMap<>(entries).entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey() + (name.endsWith(".npz") ? ".npy" : "")));
        out.write(entry.getValue());
      }
    }
    return DatasetFile.of(file, name);
  }

  ParsedDataset read(Map<String, byte[]> arrays) throws IOException {
    return read(arrays, Map.of());
  }

  ParsedDataset read(Map<String, byte[]> arrays, Map<String, String> options) throws IOException {
    return read(zip("a.npz", arrays), Optional.empty(), options);
  }

  ParsedDataset read(DatasetFile file, Optional<DatasetFile> test, Map<String, String> options)
      throws IOException {
    StagingLimits limits = new StagingLimits(1 << 28, () -> {});
    return DataKinds.read(
        new Upload(Upload.SentAs.ARCHIVE, file, test, UploadOptions.of(options), folder, limits));
  }

  static int[] item(IndexedItems items, int index) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(items.itemBytes());
    items.read(index, bytes);
    return IntStream.range(0, bytes.capacity()).map(at -> bytes.get(at) & 0xFF).toArray();
  }
}
