package io.trainyard.data.folder;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.predict.TableRows;
import io.trainyard.system.file.PatientFiles;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** The tables of an archive, unpacked until this is closed. Not thread-safe. */
final class FileListings implements Closeable {
  static final int MAX_TABLES = 1000;
  static final int MAX_TABLE_BYTES = 64 << 20;
  private static final int MAX_BYTES = 512 << 20;

  /** This many tables that list no file are kept, to explain why they were not used. */
  private static final int MAX_UNMATCHED = 8;

  private static final int START_BYTES = 4096;

  /** A .txt file is seldom a table, and the training decides on the columns. */
  private static final Comparator<ArchivePath> LIKELY_FIRST =
      Comparator.comparing((ArchivePath path) -> path.ending().equals("txt"))
          .thenComparing(EdgeImpulseLabels::isIndex)
          .thenComparing(path -> FileListing.splitOf(path).orElse(Split.TRAINING));

  private static final int FEW_COMPANIONS = 8;
  private static final Pattern VOC_LIST =
      Pattern.compile("(^|/)ImageSets/(Main|Action|Layout|Segmentation)/[^/]+\\.txt$");

  private final List<FileListing> all = new ArrayList<>();
  private final List<Closeable> opened = new ArrayList<>();
  private final UnreadTables unread;
  private final UntrustedZipFile zip;
  private final Path folder;
  private final FileKind kind;
  private final FileNames files;
  private final LabelChoice choice;
  private int tables;
  private int unmatched;
  private long room = MAX_BYTES;

  private FileListings(
      UntrustedZipFile zip, Path folder, FileKind kind, FileNames files, LabelChoice choice) {
    this.zip = zip;
    this.folder = folder;
    this.kind = kind;
    this.files = files;
    this.choice = choice;
    this.unread = new UnreadTables(kind, files);
  }

  static FileListings open(
      UntrustedZipFile zip, Path folder, FileKind kind, FileNames files, LabelChoice choice)
      throws IOException {
    FileListings listings = new FileListings(zip, folder, kind, files, choice);
    return CloseOnFailure.get(
        listings,
        () -> {
          for (var table : tablesIn(zip, kind, files.files())) {
            listings.add(table.getKey(), table.getValue());
          }
          return listings;
        });
  }

  /** Returns the tables that may list the items, the most likely first. */
  private static List<Map.Entry<ArchivePath, ZipEntry>> tablesIn(
      UntrustedZipFile zip, FileKind kind, int items) throws IOException {
    Map<ArchivePath, ZipEntry> tables = new LinkedHashMap<>();
    zip.forEach((path, entry) -> {
      if (kind.isTable(path) && !onlySeemsLabelled(path)) {
        tables.put(path, entry);
      }
    });
    Set<String> unmatched =
        tables.keySet().stream()
            .map(FileListings::stem)
            .collect(Collectors.toCollection(HashSet::new));
    zip.forEach((path, entry) -> {
      if (kind.counts(path)) {
        unmatched.remove(kind.stem(path.file()));
      }
    });
    // Each item may have a file of its name, with its boxes, caption or transcript.
    List<ArchivePath> companions =
        tables.keySet().stream().filter(path -> !unmatched.contains(stem(path))).toList();
    if (companions.size() > FEW_COMPANIONS && Shares.reaches(companions.size(), items, 10)) {
      companions.forEach(tables::remove);
    }
    return tables.entrySet().stream().sorted(Map.Entry.comparingByKey(LIKELY_FIRST)).toList();
  }

  /** Recognises a competition's sample submission, and Pascal VOC's lists of objects. */
  private static boolean onlySeemsLabelled(ArchivePath path) {
    return path.file().toLowerCase(Locale.ROOT).contains("submission")
        || VOC_LIST.matcher(path.whole()).find();
  }

  private static String stem(ArchivePath table) {
    return table.file().substring(0, table.file().lastIndexOf('.'));
  }

  private void add(ArchivePath path, ZipEntry entry) throws IOException {
    String start = "";
    try (InputStream in = zip.open(entry)) {
      start = new String(in.readNBytes(START_BYTES), StandardCharsets.UTF_8);
      if (!(kind.mayHaveBoxes() && BoxFiles.isYolo(path, start))) {
        reserve(entry.getSize());
        read(path, unpack(path, entry));
      }
    } catch (ZipException | EOFException e) {
      unread.add(path, start, CodedReason.of(ReasonCode.FILE_DAMAGED, path.toString()).sentence());
    } catch (TrainyardException e) {
      unread.add(path, start, e.problem().detail());
    }
  }

  private void reserve(long bytes) {
    if (++tables > MAX_TABLES || bytes > Math.min(MAX_TABLE_BYTES, room)) {
      throw DatasetErrors.invalidFile(
          ReasonCode.LABEL_TABLES_TOO_LARGE, MAX_TABLES, MAX_TABLE_BYTES >> 20, MAX_BYTES >> 20);
    }
    room -= bytes;
  }

  private Path unpack(ArchivePath path, ZipEntry entry) throws IOException {
    Path copy = Files.createTempFile(folder, "labels-", ".staged");
    opened.add(() -> PatientFiles.delete(copy));
    try (InputStream in = zip.open(entry)) {
      byte[] content = in.readNBytes((int) entry.getSize());
      if (in.read() >= 0) {
        throw new ZipException("larger than the archive says");
      } else if (EdgeImpulseLabels.isIndex(path)) {
        EdgeImpulseLabels.convert(new ByteArrayInputStream(content), copy);
      } else {
        Files.write(copy, content);
      }
    }
    return copy;
  }

  private void read(ArchivePath path, Path copy) throws IOException {
    TableRows rows =
        TableRows.openWith(zip.file().unpacked(copy, path.file()), folder, choice.column());
    FileListing table =
        CloseOnFailure.get(
            rows, () -> new FileListing(path, rows, kind, files, choice.tagSeparator()));
    if (table.listsFiles() || ++unmatched <= MAX_UNMATCHED) {
      opened.add(0, rows);
      all.add(table);
    } else {
      rows.close();
    }
  }

  UnreadTables unread() {
    return unread;
  }

  /** Throws INVALID_DATASET if the columns that an option names can only be in an unread table. */
  void require(@Nullable String columns) {
    if (columns != null
        && Stream.of(columns, columns.split(",", -1)[0])
            .noneMatch(name -> all.stream().anyMatch(table -> table.find(name) >= 0))) {
      unread.refuseAny();
    }
  }

  /** A file that marks parts of the items, such as the boxes around objects. */
  Optional<ArchivePath> regions() throws IOException {
    Optional<ArchivePath> table =
        all.stream().filter(FileListing::hasRegions).map(FileListing::path).findFirst();
    return table.isEmpty() && kind.mayHaveBoxes() ? BoxFiles.firstIn(zip) : table;
  }

  List<FileListing> all() {
    return all;
  }

  List<FileListing> ofFiles() {
    return all.stream().filter(FileListing::listsFiles).toList();
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(opened.toArray(Closeable[]::new));
  }
}
