package io.trainyard.data.folder;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.predict.TableRows;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables of an archive, unpacked until this is closed. Not thread-safe. */
final class FileListings implements Closeable {
  private static final int MAX_TABLES = 8;
  private static final int MAX_TABLE_BYTES = PictureUse.MAX_STORED_FILE_BYTES;

  /** Each picture may have a .txt file with its boxes, and the training decides on the columns. */
  private static final Comparator<ArchivePath> LIKELY_FIRST =
      Comparator.comparing((ArchivePath path) -> path.ending().equals("txt"))
          .thenComparing(path -> FileListing.splitOf(path).orElse(Split.TRAINING));

  private static final Logger LOG = LoggerFactory.getLogger(FileListings.class);

  private final List<FileListing> all = new ArrayList<>();
  private final List<Closeable> opened = new ArrayList<>();

  private FileListings() {}

  /** The sample of a competition's submission has no labels, although it looks so. */
  static FileListings open(
      UntrustedZipFile zip, Path folder, FileKind kind, FileNames files, LabelChoice choice)
      throws IOException {
    Map<ArchivePath, ZipEntry> tables = new LinkedHashMap<>();
    zip.forEach(
        (path, entry) -> {
          if (kind.isTable(path) && !path.file().toLowerCase(Locale.ROOT).contains("submission")) {
            tables.put(path, entry);
          }
        });
    FileListings listings = new FileListings();
    try {
      for (ArchivePath path :
          tables.keySet().stream().sorted(LIKELY_FIRST).limit(MAX_TABLES).toList()) {
        try (InputStream in = zip.open(Objects.requireNonNull(tables.get(path)))) {
          TableRows rows = listings.unpack(in, path, folder, choice);
          listings.all.add(new FileListing(path, rows, kind, files, choice.tagSeparator()));
        } catch (TrainyardException | ZipException | EOFException e) {
          LOG.debug("{} is no table, but for example a licence: {}", path, e.getMessage());
        }
      }
      return listings;
    } catch (IOException | RuntimeException e) {
      listings.close();
      throw e;
    }
  }

  private TableRows unpack(InputStream in, ArchivePath path, Path folder, LabelChoice choice)
      throws IOException {
    Path copy = Files.createTempFile(folder, "labels-", ".staged");
    opened.add(() -> PatientFiles.delete(copy));
    Files.write(copy, in.readNBytes(MAX_TABLE_BYTES));
    TableRows rows =
        TableRows.openWith(new DatasetFile(copy, path.file()), folder, choice.column());
    opened.add(0, rows);
    return rows;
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
