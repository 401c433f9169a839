package io.trainyard.data.table.file;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.format.ArffFile;
import io.trainyard.data.table.format.ConversionLimits;
import io.trainyard.data.table.format.FixedWidthFile;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * A text file that was made from a table in another format, or the original file if that is text.
 *
 * @param delimiter the character between the cells, if the conversion chose it
 * @param temporary whether closing deletes the file
 * @param warnings what people should know about the conversion
 */
record ConvertedFile(
    Path path, @Nullable Character delimiter, boolean temporary, List<String> warnings)
    implements Closeable {
  static final ConversionLimits LIMITS =
      new ConversionLimits(
          TableLimits.MAX_UNPACKED_BYTES, TableLimits.MAX_COLUMNS, TableLimits.MAX_CELL_LENGTH);

  /** Weka's own tables begin with up to 9 KB of comments. */
  private static final int HEAD_BYTES = 1 << 16;

  /** A line of dashes with blanks between them, below the names of columns with a fixed width. */
  private static final Pattern RULE = Pattern.compile("(?m)^ *-+( +-+)+ *\\r?$");

  static ConvertedFile of(DatasetFile file, Path folder) throws IOException {
    byte[] start;
    try (InputStream in = Files.newInputStream(file.path())) {
      start = in.readNBytes(4);
    }
    if (start.length > 1 && (start[0] & 0xFF) == 0x1F && (start[1] & 0xFF) == 0x8B) {
      return unpackGzip(file, folder);
    }
    if (start.length > 3 && start[0] == 'P' && start[1] == 'K' && start[2] < ' ') {
      return ZippedTable.convert(file, folder);
    }
    return ofText(file, folder, /* temporary= */ false);
  }

  private static ConvertedFile ofText(DatasetFile file, Path folder, boolean temporary)
      throws IOException {
    byte[] start;
    try (InputStream in = Files.newInputStream(file.path())) {
      start = in.readNBytes(HEAD_BYTES);
    }
    String raw = new String(start, StandardCharsets.ISO_8859_1);
    if (ArffFile.startsLike(raw)) {
      return convertArff(file, folder);
    }
    if (RULE.matcher(raw.replace("\0", "")).find()) {
      TextEncoding encoding = TextEncoding.detect(file.name(), file.path());
      int mark = encoding.markBytes();
      String head = new String(start, mark, start.length - mark, encoding.charset());
      String lines =
          start.length < HEAD_BYTES ? head : head.substring(0, head.lastIndexOf('\n') + 1);
      if (FixedWidthFile.startsLike(lines)) {
        return convertFixedWidth(file, folder, encoding, lines);
      }
    }
    return new ConvertedFile(file.path(), null, temporary, List.of());
  }

  private static ConvertedFile convertFixedWidth(
      DatasetFile file, Path folder, TextEncoding encoding, String head) throws IOException {
    Path text = Files.createTempFile(folder, "table-", ".txt");
    try (BufferedReader in = Files.newBufferedReader(file.path(), encoding.charset())) {
      long unused = in.skip(encoding.markBytes() > 0 ? 1 : 0);
      FixedWidthFile.convert(file.name(), head, in, LIMITS, text);
      String doubt = encoding.doubt();
      return new ConvertedFile(text, ',', true, doubt == null ? List.of() : List.of(doubt));
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(text);
      throw e;
    }
  }

  private static ConvertedFile convertArff(DatasetFile file, Path folder) throws IOException {
    TextEncoding encoding = TextEncoding.detect(file.name(), file.path());
    Path text = Files.createTempFile(folder, "table-", ".txt");
    try (BufferedReader in = Files.newBufferedReader(file.path(), encoding.charset())) {
      ArffFile.convert(file.name(), in, text);
      return new ConvertedFile(text, ',', true, List.of());
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(text);
      throw e;
    }
  }

  private static ConvertedFile unpackGzip(DatasetFile file, Path folder) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file.path()), 1 << 16)) {
      return unpack(file.name(), in, folder);
    } catch (ZipException | java.io.EOFException e) {
      throw DatasetErrors.invalidFile(file.name() + " is damaged or cut off.", e)
          .withReason(ReasonCode.FILE_DAMAGED, file.name());
    }
  }

  /** Copies a compressed text to a file of its own, and converts it if it is a table of Weka. */
  static ConvertedFile unpack(String name, InputStream in, Path folder) throws IOException {
    Path text = Files.createTempFile(folder, "table-", ".txt");
    try (OutputStream out = Files.newOutputStream(text)) {
      byte[] buffer = new byte[1 << 16];
      long bytes = 0;
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        bytes += read;
        checkSize(name, bytes);
        out.write(buffer, 0, read);
      }
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(text);
      throw e;
    }
    boolean kept = false;
    try {
      ConvertedFile table = ofText(new DatasetFile(text, name), folder, /* temporary= */ true);
      kept = table.path().equals(text);
      return table;
    } finally {
      if (!kept) {
        Files.deleteIfExists(text);
      }
    }
  }

  static void checkSize(String name, long bytes) {
    if (bytes > TableLimits.MAX_UNPACKED_BYTES) {
      throw DatasetErrors.invalidFile(
          "%s unpacks to more than the limit of %d MB. Give the unpacked file."
              .formatted(name, TableLimits.MAX_UNPACKED_BYTES >> 20));
    }
  }

  @Override
  public void close() throws IOException {
    if (temporary) {
      Files.deleteIfExists(path);
    }
  }
}
