package io.trainyard.data.table.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ZipDirectorySize;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.format.ParquetTable;
import io.trainyard.data.table.format.ParquetTable.Part;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The Parquet files of an untrusted zip archive, which are read as one table. */
public final class ParquetParts {
  /** So many other files, such as a README, may lie in one folder beside the parts. */
  private static final int MAX_OTHER_FILES = 10;

  private record Entry(PartPath path, ZipEntry entry) {}

  private final String name;
  private final ZipFile zip;
  private final List<Entry> entries;

  ParquetParts(String name, ZipFile zip) {
    this.name = name;
    this.zip = zip;
    this.entries = zip.stream().map(entry -> new Entry(PartPath.of(nameOf(entry)), entry)).toList();
  }

  /** Whether a file is an archive of Parquet files, and not of pictures, texts or other tables. */
  public static boolean areIn(DatasetFile file) throws IOException {
    if (ZipDirectorySize.of(file.path()).orElse(Long.MAX_VALUE) > ZippedTable.MAX_DIRECTORY_BYTES) {
      return false;
    }
    try (ZipFile zip = new ZipFile(file.path().toFile(), ISO_8859_1)) {
      return new ParquetParts(file.name(), zip).fillArchive();
    } catch (ZipException | IllegalArgumentException e) {
      // The reader of pictures words the fault.
      return false;
    }
  }

  /** The zip programs of macOS and Linux write UTF-8 without marking it. */
  private static String nameOf(ZipEntry entry) {
    String read = entry.getName();
    String decoded = new String(read.getBytes(ISO_8859_1), UTF_8);
    return ISO_8859_1.newEncoder().canEncode(read) && decoded.indexOf('\uFFFD') < 0
        ? decoded
        : read;
  }

  boolean fillArchive() {
    List<PartPath> others =
        entries.stream()
            .map(Entry::path)
            .filter(path -> !path.isIgnored() && !path.isPart())
            .toList();
    boolean few =
        others.size() <= MAX_OTHER_FILES
            && others.stream().map(PartPath::folders).distinct().count() <= 1
            && others.stream().noneMatch(path -> ZippedTable.hasTableName(path.file()));
    return entries.stream().anyMatch(entry -> entry.path().isPart()) && (few || isIceberg());
  }

  private boolean isIceberg() {
    return entries.stream().anyMatch(entry -> entry.path().file().endsWith(".metadata.json"));
  }

  ConvertedFile convert(Path folder) throws IOException {
    if (entries.stream().anyMatch(entry -> entry.path().folders().contains("_delta_log"))) {
      throw ParquetTable.versioned(name, "Delta Lake");
    }
    if (isIceberg()) {
      throw ParquetTable.versioned(name, "Iceberg");
    }
    Path copy = Files.createTempFile(folder, "part-", ".staged");
    try {
      List<Part> parts = parts().stream().map(entry -> part(entry, copy)).toList();
      return ConvertedFile.ofParquet(name, parts, folder);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private List<Entry> parts() {
    List<Entry> parts =
        entries.stream()
            .filter(entry -> entry.path().isPart())
            .sorted(Comparator.comparing(entry -> entry.path().sortKey()))
            .toList();
    long bytes = 0;
    for (Entry part : parts) {
      ConvertedFile.checkSize(name, part.entry().getSize());
      bytes += part.entry().getSize();
      ConvertedFile.checkSize(name, bytes);
      checkSameTable(parts.get(0).path(), part.path());
    }
    return parts;
  }

  private void checkSameTable(PartPath first, PartPath other) {
    if (!first.table().equals(other.table())) {
      throw DatasetErrors.invalidFile(
              ("%s holds several tables, such as %s and %s. Choose one file, or a folder with the parts"
                      + " of one table; another can be the test set (--test).")
                  .formatted(name, Words.printable(first.whole()), Words.printable(other.whole())))
          .withReason(ReasonCode.SEVERAL_TABLES, name);
    }
  }

  private Part part(Entry entry, Path copy) {
    return new Part(
        Words.safe(name + "/" + entry.path().whole()),
        entry.path().partition(),
        () -> unpack(entry.entry(), copy));
  }

  /** Trusts no entry to be as small as the directory says. */
  private Path unpack(ZipEntry entry, Path copy) throws IOException {
    try (InputStream in = zip.getInputStream(entry);
        FileChannel out =
            FileChannel.open(
                copy, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
      out.transferFrom(Channels.newChannel(in), 0, entry.getSize());
      return copy;
    } catch (EOFException e) {
      throw DatasetErrors.invalidFile(name + " is damaged or cut off.", e)
          .withReason(ReasonCode.FILE_DAMAGED, name);
    }
  }
}
