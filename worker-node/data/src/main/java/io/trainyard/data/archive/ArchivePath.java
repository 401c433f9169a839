package io.trainyard.data.archive;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.SystemFiles;
import io.trainyard.data.staging.DatasetErrors;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The path of a file in an archive. Letters such as ü are composed, because macOS stores them as
 * two characters and other systems as one.
 *
 * @param folders from the outermost one
 */
public record ArchivePath(List<String> folders, String file) {
  /** Endings of pictures, with those that must be converted first. */
  private static final Set<String> PICTURES =
      Set.of(
          "png", "jpg", "jpeg", "jpe", "jfif", "webp", "gif", "bmp", "dib", "tif", "tiff", "heic",
          "heif", "hif", "avif", "jp2", "jxl");

  private static final Set<String> TABLES = Set.of("csv", "tsv", "txt", "xlsx");

  public ArchivePath {
    folders = List.copyOf(folders);
  }

  /**
   * Reads the name of an archive entry.
   *
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if the path leads out of
   *     the archive
   */
  public static ArchivePath parse(String entry) {
    // Windows PowerShell separates folders by backslashes.
    String path = Normalizer.normalize(entry.replace('\\', '/'), Normalizer.Form.NFC);
    checkInside(path);
    List<String> parts =
        Stream.of(path.split("/")).filter(part -> !part.isEmpty() && !part.equals(".")).toList();
    boolean folder = path.endsWith("/") || parts.isEmpty();
    return folder
        ? new ArchivePath(parts, "")
        : new ArchivePath(parts.subList(0, parts.size() - 1), parts.getLast());
  }

  private static void checkInside(String path) {
    boolean outside =
        path.startsWith("/")
            || path.indexOf('\0') >= 0
            || path.matches("(?s)[A-Za-z]:.*")
            || List.of(path.split("/")).contains("..");
    if (outside) {
      throw DatasetErrors.invalidFile(
          "The archive has an entry whose path leads out of it: \""
              + Words.printable(path)
              + "\".");
    }
  }

  /** Returns whether the entry is a folder, or a file that a system added. */
  boolean isIgnored() {
    return file.isEmpty()
        || SystemFiles.isSystemFile(file)
        || folders.stream().anyMatch(SystemFiles::isSystemFile);
  }

  /** Returns whether the name is that of a picture, or has no ending. */
  public boolean isPicture() {
    return !hasEnding() || PICTURES.contains(ending());
  }

  public boolean hasEnding() {
    return !ending().isEmpty();
  }

  public boolean isTable() {
    return TABLES.contains(ending());
  }

  public String ending() {
    int dot = file.lastIndexOf('.');
    return dot < 0 ? "" : file.substring(dot + 1).toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return Words.printable(whole());
  }

  /** Returns the path at full length, which {@link #toString} may shorten. */
  public String whole() {
    return folders.isEmpty() ? file : String.join("/", folders) + "/" + file;
  }
}
