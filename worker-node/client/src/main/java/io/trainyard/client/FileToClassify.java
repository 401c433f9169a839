package io.trainyard.client;

import io.trainyard.client.http.Multipart;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.sound.SoundNames;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A file with something to classify. Tables are recognised like those of datasets. */
public record FileToClassify(Path path, Kind kind) {
  public enum Kind {
    PICTURE,
    /** A table with one item in each row. */
    TABLE,
    /** A JSON file with one item. */
    ITEM
  }

  /**
   * Recognises the files that a user gives. A folder stands for all pictures in it and its folders,
   * or for the table of its Parquet files. Blocking.
   *
   * @throws TrainyardException INVALID_REQUEST with a message for the user
   */
  public static List<FileToClassify> of(List<Path> given) {
    List<FileToClassify> files = new ArrayList<>();
    for (Path path : given) {
      checkReadable(path);
      if (isFolderOfParts(path)) {
        files.add(new FileToClassify(path, Kind.TABLE));
      } else if (Files.isDirectory(path)) {
        files.addAll(picturesIn(path));
      } else {
        files.add(new FileToClassify(path, kind(path)));
      }
    }
    return files;
  }

  /**
   * The folder, if it is all that was given and has a table, which may list its files. Only the
   * master can tell; it refuses the folder if none does. Blocking.
   */
  public static Optional<Path> folderWithTable(List<Path> given) {
    return given.stream()
        .filter(path -> given.size() == 1 && Files.isDirectory(path))
        .filter(folder ->
            filesIn(folder).stream()
                .anyMatch(file -> file.toString().matches("(?i).*\\.(csv|tsv|xlsx|jsonl)")))
        .findFirst();
  }

  /** Returns whether a failure is that refusal, after which the files can be sent one by one. */
  public static boolean listsNone(Exception failure) {
    return failure instanceof TrainyardException refusal
        && (refusal.code() == ErrorCode.INVALID_ITEM
            || refusal.code() == ErrorCode.INVALID_DATASET);
  }

  /** Returns whether its name ends like that of a table. */
  public static boolean hasTableName(Path file) {
    return FileTypeDetection.hasTableName(file.toString());
  }

  /** Returns whether it is a folder of Parquet files, which are one table. Blocking. */
  public static boolean isFolderOfParts(Path path) {
    return Files.isDirectory(path)
        && FileTypeDetection.hasParquetParts(filesIn(path).stream().map(Path::toString).toList());
  }

  /**
   * Returns whether the files need {@link #ofRecordings} if the model is one of recordings or
   * sounds. Blocking.
   */
  public static boolean mayHaveRecordings(List<Path> given) {
    return given.stream()
        .filter(Files::isReadable)
        .anyMatch(path ->
            Files.isDirectory(path)
                ? filesIn(path).stream()
                    .anyMatch(file ->
                        isZip(file)
                            || SoundNames.isClip(file)
                            || FileTypeDetection.hasTableName(file.toString()))
                : isZip(path) || SoundNames.isClip(path));
  }

  /**
   * For a model of recordings or sounds, a folder or a zip file is sent as a whole, like a table.
   * So is a sound file that is given alone, whose windows then get an answer each.
   */
  public static List<FileToClassify> ofRecordings(List<Path> given) {
    if (given.size() == 1 && Files.isReadable(given.get(0)) && SoundNames.isClip(given.get(0))) {
      return List.of(new FileToClassify(given.get(0), Kind.TABLE));
    }
    return given.stream()
        .flatMap(path ->
            Files.isReadable(path) && (Files.isDirectory(path) || isZip(path))
                ? Stream.of(new FileToClassify(path, Kind.TABLE))
                : of(List.of(path)).stream())
        .toList();
  }

  private static boolean isZip(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".zip");
  }

  private static List<FileToClassify> picturesIn(Path folder) {
    List<FileToClassify> pictures =
        filesIn(folder).stream()
            .filter(file -> FileTypeDetection.hasPictureName(file.toString()))
            .map(file -> new FileToClassify(file, Kind.PICTURE))
            .toList();
    if (pictures.isEmpty()) {
      throw refused("The folder \"" + folder + "\" contains no pictures.")
          .withReason(ReasonCode.NO_PICTURES, folder.toString());
    }
    return pictures;
  }

  static void checkReadable(Path path) {
    if (!Files.isReadable(path)) {
      throw TrainyardException.of(
          ErrorCode.INVALID_REQUEST,
          CodedReason.of(ReasonCode.FILE_UNREADABLE, path.toString()), /* orFolder */
          0);
    }
  }

  static List<Path> filesIn(Path folder) {
    try {
      return Multipart.filesIn(folder);
    } catch (UncheckedIOException e) {
      throw new TrainyardException(
              ErrorCode.INVALID_REQUEST, "The folder \"" + folder + "\" cannot be read.", e)
          .withReason(ReasonCode.FILE_UNREADABLE, folder.toString());
    }
  }

  private static Kind kind(Path file) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    if (name.endsWith(".json")) {
      return Kind.ITEM;
    }
    if (isZip(file)) {
      if (FileTypeDetection.isZippedTable(file)) {
        return Kind.TABLE;
      }
      throw refused("Unpack \"" + file + "\", and give the folder with its pictures.")
          .withReason(ReasonCode.FILE_PACKED, file.toString());
    }
    boolean table =
        FileTypeDetection.hasTableName(name)
            || FileTypeDetection.hasArraysName(name)
            || (!FileTypeDetection.hasPictureName(name) && FileTypeDetection.isText(file));
    return table ? Kind.TABLE : Kind.PICTURE;
  }

  private static TrainyardException refused(String sentence) {
    return new TrainyardException(ErrorCode.INVALID_REQUEST, sentence);
  }
}
