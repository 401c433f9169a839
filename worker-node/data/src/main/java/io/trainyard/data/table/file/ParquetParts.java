package io.trainyard.data.table.file;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.Unpacker;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.archive.ZipDirectorySize;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.format.ParquetPictures;
import io.trainyard.data.table.format.ParquetTable;
import io.trainyard.data.table.format.ParquetTable.Part;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/** The Parquet files of an untrusted zip archive, which are read as one table. */
public final class ParquetParts {
  /** The column that tells train-0.parquet from test-0.parquet, if their rows are pictures. */
  public static final String SPLIT_COLUMN = "split of the file";

  /** This many other files, such as a README, may lie in one folder beside the parts. */
  private static final int MAX_OTHER_FILES = 10;

  private record Entry(PartPath part, ZipEntry entry) {
    ArchivePath path() {
      return part.path();
    }
  }

  private final String name;
  private final UntrustedZipFile zip;
  private final List<Entry> entries = new ArrayList<>();
  private final Set<Entry> unpacked = new HashSet<>();
  private final Unpacker unpacker;

  private ParquetParts(UntrustedZipFile zip) throws IOException {
    this.name = zip.file().name();
    this.zip = zip;
    this.unpacker = new Unpacker(name);
    zip.forEach((path, entry) -> entries.add(new Entry(new PartPath(path), entry)));
  }

  /** Whether a file is an archive of Parquet files, and not of pictures, texts or other tables. */
  public static boolean areIn(DatasetFile file) throws IOException {
    if (ZipDirectorySize.of(file.path()).orElse(Long.MAX_VALUE) > ZippedTable.MAX_DIRECTORY_BYTES) {
      return false;
    }
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      return new ParquetParts(zip).fillArchive();
    }
  }

  /** Searches the first part that is not empty; finds nothing in other files than such archives. */
  static <T> Optional<T> searchFirst(
      DatasetFile file, Path folder, IOFunction<Part, Optional<T>> search) throws IOException {
    if (!UntrustedZipFile.startsLikeOne(file) || !areIn(file)) {
      return Optional.empty();
    }
    Path copy = Files.createTempFile(folder, "part-", ".staged");
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      ParquetParts archive = new ParquetParts(zip);
      Optional<Entry> first =
          archive.sortedParts().filter(part -> part.entry().getSize() > 0).findFirst();
      return first.isEmpty()
          ? Optional.empty()
          : search.apply(archive.part(first.get(), copy, false));
    } finally {
      PatientFiles.delete(copy);
    }
  }

  /** With pictures, the parts may belong to several splits. */
  static ConvertedFile convert(DatasetFile file, Path folder, @Nullable ParquetPictures pictures)
      throws IOException {
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      return new ParquetParts(zip).convert(folder, pictures);
    }
  }

  private boolean fillArchive() {
    List<ArchivePath> others =
        entries.stream()
            .filter(entry -> !entry.part().isIgnored() && !entry.part().isPart())
            .map(Entry::path)
            .toList();
    boolean few =
        others.size() <= MAX_OTHER_FILES
            && others.stream().map(ArchivePath::folders).distinct().count() <= 1
            && others.stream().noneMatch(path -> ZippedTable.hasTableName(path.file()));
    return entries.stream().anyMatch(entry -> entry.part().isPart()) && (few || isIceberg());
  }

  private boolean isIceberg() {
    return entries.stream().anyMatch(entry -> entry.path().file().endsWith(".metadata.json"));
  }

  private ConvertedFile convert(Path folder, @Nullable ParquetPictures pictures)
      throws IOException {
    if (entries.stream().anyMatch(entry -> entry.path().folders().contains("_delta_log"))) {
      throw ParquetTable.versioned(name, "Delta Lake");
    }
    if (isIceberg()) {
      throw ParquetTable.versioned(name, "Iceberg");
    }
    Path copy = Files.createTempFile(folder, "part-", ".staged");
    try {
      List<Entry> all = parts(pictures == null ? PartPath::table : PartPath::withoutSplit);
      boolean splits =
          pictures != null
              && all.stream().map(entry -> entry.part().split()).distinct().count() > 1;
      List<Part> parts = all.stream().map(entry -> part(entry, copy, splits)).toList();
      return ConvertedFile.ofParquet(zip.file(), parts, folder, pictures);
    } finally {
      PatientFiles.delete(copy);
    }
  }

  private Stream<Entry> sortedParts() {
    return entries.stream()
        .filter(entry -> entry.part().isPart())
        .sorted(Comparator.comparing(entry -> entry.part().sortKey()));
  }

  private List<Entry> parts(Function<PartPath, List<?>> table) {
    List<Entry> parts = sortedParts().toList();
    long bytes = 0;
    for (Entry part : parts) {
      ConvertedFile.checkSize(name, part.entry().getSize());
      bytes += part.entry().getSize();
      ConvertedFile.checkSize(name, bytes);
      checkSameTable(parts.get(0).part(), part.part(), table);
    }
    return parts;
  }

  private void checkSameTable(PartPath first, PartPath other, Function<PartPath, List<?>> table) {
    if (!table.apply(first).equals(table.apply(other))) {
      throw DatasetErrors.invalidFile(
              ("%s holds several tables, such as %s and %s. Choose one file, or a folder with the parts"
                      + " of one table; another can be the test set (--test).")
                  .formatted(name, first.path(), other.path()))
          .withReason(ReasonCode.SEVERAL_TABLES, name);
    }
  }

  private Part part(Entry entry, Path copy, boolean withSplit) {
    Map<String, String> cells = new LinkedHashMap<>(entry.part().partition());
    if (withSplit) {
      cells.put(SPLIT_COLUMN, entry.part().split().name().toLowerCase(Locale.ROOT));
    }
    return new Part(
        Words.safe(name + "/" + entry.path().whole()), cells, () -> unpack(entry, copy));
  }

  /** A part is read twice, but counts towards the limit of the archive only once. */
  private Path unpack(Entry entry, Path copy) throws IOException {
    (unpacked.add(entry) ? unpacker : new Unpacker(name)).unpack(zip, entry.entry(), copy);
    return copy;
  }
}
