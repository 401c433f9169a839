package io.trainyard.data.table.file;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.format.ArffFile;
import io.trainyard.data.table.format.FixedWidthFile;
import io.trainyard.data.table.format.JsonLinesFile;
import io.trainyard.data.table.format.ParquetPictures;
import io.trainyard.data.table.format.ParquetTable;
import io.trainyard.data.table.format.ParquetTable.Part;
import io.trainyard.data.table.format.TableLimits;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * A text file that was made from a table in another format, or the original file if that is text.
 *
 * @param temporary whether closing deletes the file
 * @param warnings what people should know about the conversion
 * @param unreadColumns the columns that the text lacks, because cells cannot hold their values
 */
record ConvertedFile(
    Path path,
    TextEncoding encoding,
    Origin origin,
    boolean temporary,
    List<String> warnings,
    List<String> unreadColumns)
    implements Closeable {
  /** What the file was. All but text have commas between their cells after the conversion. */
  enum Origin {
    TEXT,
    /** A spreadsheet or a printed table, which may have titles and may lack a header. */
    SHEET,
    ARFF,
    /** ARFF whose last attribute is nominal. */
    ARFF_OF_CLASSES,
    JSON_LINES,
    PARQUET
  }

  /** Weka's own tables begin with up to 9 KB of comments. */
  private static final int HEAD_BYTES = 1 << 16;

  /** A line of dashes with blanks between them, below the names of columns with a fixed width. */
  private static final Pattern RULE = Pattern.compile("(?m)^ *-+( +-+)+ *\\r?$");

  /** Binary data follows these letters, unlike in a table whose first column has that name. */
  private static final Pattern PARQUET = Pattern.compile("PAR1[\\p{Cntrl}&&\\S]");

  static ConvertedFile of(DatasetFile file, Path folder) throws IOException {
    byte[] start = file.start(4);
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
    byte[] start = file.start(HEAD_BYTES);
    if (isParquet(file)) {
      return ofParquet(file, List.of(onlyPart(file)), folder, null);
    }
    String head = TextEncoding.text(start, file.encoding());
    if (ArffFile.startsLike(head)) {
      return convertArff(file, folder);
    }
    if (JsonLinesFile.startsLike(file.name(), head)) {
      return convert(Origin.JSON_LINES, folder, text -> JsonLinesFile.convert(file, text));
    }
    String lines = start.length < HEAD_BYTES ? head : head.substring(0, head.lastIndexOf('\n') + 1);
    if (RULE.matcher(lines).find() && FixedWidthFile.startsLike(lines)) {
      return convert(Origin.SHEET, folder, text -> convertFixedWidth(file, lines, text));
    }
    OtherFormat.refuse(file.name(), start, head);
    TextEncoding encoding = encodingOf(file);
    return new ConvertedFile(
        file.path(), encoding, Origin.TEXT, temporary, notes(file, encoding), List.of());
  }

  /** Looks at the whole file, because its first letter outside ASCII may come late. */
  private static TextEncoding encodingOf(DatasetFile file) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file.path()), HEAD_BYTES)) {
      return TextEncoding.of(in, file.encoding());
    }
  }

  private static List<String> notes(DatasetFile file, TextEncoding encoding) {
    return TextFile.note(file.name(), encoding).stream().toList();
  }

  private static BufferedReader lines(DatasetFile file, TextEncoding encoding) throws IOException {
    return new BufferedReader(encoding.reader(Files.newInputStream(file.path())));
  }

  /** The conversion writes the text file, and returns what people should know about it. */
  static ConvertedFile convert(
      Origin origin, Path folder, IOFunction<Path, List<String>> conversion) throws IOException {
    Path text = Files.createTempFile(folder, "table-", ".txt");
    List<String> warnings =
        CloseOnFailure.get(() -> PatientFiles.delete(text), () -> conversion.apply(text));
    return new ConvertedFile(text, TextEncoding.UTF_8, origin, true, warnings, List.of());
  }

  private static List<String> convertFixedWidth(DatasetFile file, String head, Path text)
      throws IOException {
    TextEncoding encoding = encodingOf(file);
    try (BufferedReader in = lines(file, encoding)) {
      FixedWidthFile.convert(file.name(), head, in, text);
      return notes(file, encoding);
    }
  }

  private static ConvertedFile convertArff(DatasetFile file, Path folder) throws IOException {
    TextEncoding encoding = encodingOf(file);
    try (BufferedReader in = lines(file, encoding)) {
      ArffFile arff = new ArffFile(file.name(), in);
      return convert(
          arff.endsWithClasses() ? Origin.ARFF_OF_CLASSES : Origin.ARFF,
          folder,
          text -> {
            arff.writeTo(text);
            return notes(file, encoding);
          });
    }
  }

  static boolean isParquet(DatasetFile file) throws IOException {
    return PARQUET
        .matcher(new String(file.start(Long.BYTES), StandardCharsets.ISO_8859_1))
        .lookingAt();
  }

  static Part onlyPart(DatasetFile file) {
    return new Part(file.name(), Map.of(), file::path);
  }

  static ConvertedFile ofParquet(
      DatasetFile file, List<Part> parts, Path folder, @Nullable ParquetPictures pictures)
      throws IOException {
    ParquetTable table = ParquetTable.of(file, parts, folder, pictures);
    ConvertedFile text = convert(Origin.PARQUET, folder, table::writeTo);
    return new ConvertedFile(
        text.path, text.encoding, text.origin, true, text.warnings, table.unreadColumns());
  }

  private static ConvertedFile unpackGzip(DatasetFile file, Path folder) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file.path()), 1 << 16)) {
      return unpack(file, in, folder);
    } catch (ZipException | EOFException e) {
      throw DatasetErrors.damagedFile(file.name(), e);
    }
  }

  /**
   * Copies a compressed text to a file of its own, and converts it if it has a format of its own.
   */
  static ConvertedFile unpack(DatasetFile file, InputStream in, Path folder) throws IOException {
    String name = file.name();
    Path text = Files.createTempFile(folder, "table-", ".txt");
    boolean kept = false;
    try {
      try (OutputStream out = Files.newOutputStream(text)) {
        checkSize(name, IOUtils.copyLarge(in, out, 0, TableLimits.MAX_UNPACKED_BYTES + 1));
      }
      ConvertedFile table = ofText(file.unpacked(text, name), folder, /* temporary= */ true);
      kept = table.path().equals(text);
      return table;
    } finally {
      if (!kept) {
        PatientFiles.delete(text);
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
      PatientFiles.delete(path);
    }
  }
}
