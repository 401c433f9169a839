package io.trainyard.client;

import io.trainyard.contract.dataset.SystemFiles;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.file.Pickles;
import io.trainyard.system.sound.SoundNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Tells tables from other files, by their names and, where those leave it open, their content. */
final class FileTypeDetection {
  private static final String ENDING =
      "\\.(?:(?:csv|tsv|ts|tab|txt|data|arff|jsonl|ndjson)(?:\\.gz)?|xlsx|ods|parquet)$";
  private static final Pattern TABLE = Pattern.compile(ENDING, Pattern.CASE_INSENSITIVE);
  private static final Pattern PARQUET = Pattern.compile("(?i)\\.(parquet|parq|pq)$");
  private static final Pattern PICTURE =
      Pattern.compile(
          "\\.(png|jpe?g|jfif|gif|bmp|webp|tiff?|hei[cf]|hif|avif)$", Pattern.CASE_INSENSITIVE);

  private static final int SPLIT_FILES = 3;
  private static final int SNIFFED_BYTES = 4096;

  private FileTypeDetection() {}

  static boolean hasTableName(String name) {
    return TABLE.matcher(name).find();
  }

  static boolean hasPictureName(String name) {
    return PICTURE.matcher(name).find();
  }

  static boolean hasArraysName(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".npz");
  }

  /** Returns false for a file that cannot be read, so that its use says why. */
  static boolean isPickle(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Pickles.matches(file.toString(), in.readNBytes(Pickles.START_BYTES));
    } catch (IOException e) {
      return false;
    }
  }

  /** Names a packed file other than a zip archive, as in "a RAR archive"; empty for others. */
  static Optional<String> unsupportedArchive(String name) {
    String ending = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    return switch (ending) {
      case "rar" -> Optional.of("a RAR archive");
      case "7z" -> Optional.of("a 7-Zip archive");
      case "tar", "tgz", "tbz2", "txz" -> Optional.of("a tar archive");
      case "gz", "bz2", "xz", "zst" -> Optional.of("a compressed file");
      default -> Optional.empty();
    };
  }

  /** The name of a table without its ending. */
  static String withoutEnding(String name) {
    return TABLE.matcher(name).replaceFirst("");
  }

  /** Returns whether a file seems to contain text. */
  static boolean isText(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(SNIFFED_BYTES);
      return start.length > 0 && new String(start, StandardCharsets.ISO_8859_1).indexOf('\0') < 0;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns whether a zip file contains one table, maybe in parts, and nothing else.
   *
   * @throws TrainyardException INVALID_REQUEST if it contains several tables and no pictures
   */
  static boolean isZippedTable(Path zip) {
    List<String> names = entries(zip);
    if (names.stream().anyMatch(FileTypeDetection::hasPictureName)) {
      return false;
    }
    if (hasParquetParts(names)
        && names.stream()
            .noneMatch(name ->
                hasTableName(name) && !hasTextName(name) && !PARQUET.matcher(name).find())) {
      return true;
    }
    if (hasFoldersOfTexts(names)
        || hasRecordings(names)
        || names.stream().anyMatch(SoundNames::matches)) {
      return false;
    }
    List<String> tables = names.stream().filter(FileTypeDetection::hasTableName).toList();
    if (tables.size() > 1) {
      throw new TrainyardException(
              ErrorCode.INVALID_REQUEST,
              "\"%s\" contains %d tables, such as %s and %s. Unpack it and add one of them."
                  .formatted(zip, tables.size(), tables.get(0), tables.get(1)))
          .withReason(ReasonCode.SEVERAL_TABLES, zip.toString());
    }
    // The master explains what to do with an archive in an archive.
    return names.size() == 1
        && !names.get(0).toLowerCase(Locale.ROOT).endsWith(".zip")
        && (tables.size() == 1 || unsupportedArchive(names.get(0)).isEmpty());
  }

  /** Whether the data are Parquet files. The master finds out whether they are one table. */
  static boolean hasParquetParts(List<String> names) {
    List<String> others = names.stream().filter(PARQUET.asPredicate().negate()).toList();
    return others.size() < names.size()
        && !hasFoldersOfTexts(others)
        && others.stream().noneMatch(FileTypeDetection::hasPictureName);
  }

  /** More tables than there are splits, or a pair such as ECG_TRAIN.tsv and ECG_TEST.tsv. */
  private static boolean hasRecordings(List<String> names) {
    List<String> tables = names.stream().filter(FileTypeDetection::hasTableName).toList();
    return tables.size() > 1
        && (tables.size() > SPLIT_FILES
            || tables.stream().anyMatch(name -> name.matches(".*(\\.ts|_TRAIN\\.\\w+)")));
  }

  static boolean hasTextName(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".txt");
  }

  private static boolean hasFoldersOfTexts(List<String> names) {
    return names.stream()
            .filter(FileTypeDetection::hasTextName)
            .map(name ->
                name.substring(0, Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1))
            .distinct()
            .count()
        > 1;
  }

  /** The names of the files in the archive; none if it is damaged, which the master explains. */
  private static List<String> entries(Path zip) {
    // Only the endings matter, and this character set can decode any name.
    try (ZipFile archive = new ZipFile(zip.toFile(), StandardCharsets.ISO_8859_1)) {
      return archive.stream()
          .filter(entry -> !entry.isDirectory())
          .map(ZipEntry::getName)
          .filter(name -> !SystemFiles.isSystemPath(name))
          .toList();
    } catch (IOException | IllegalArgumentException e) {
      return List.of();
    }
  }
}
