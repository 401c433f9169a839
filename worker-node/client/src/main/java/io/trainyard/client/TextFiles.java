package io.trainyard.client;

import io.trainyard.client.FileToClassify.Kind;
import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the files to classify for a model of one text, for which a .txt file is such a text. */
public record TextFiles(TablePreparation model) {
  private static final int FIRST_LINE_BYTES = 4096;

  /** Returns whether there is a .txt file among these files or in these folders. */
  public static boolean areAmong(List<Path> given) {
    return given.stream()
        .filter(Files::isReadable)
        .anyMatch(path -> Files.isDirectory(path) ? !textsIn(path).isEmpty() : hasTextName(path));
  }

  private static boolean hasTextName(Path file) {
    return FileTypeDetection.hasTextName(file.toString());
  }

  /** A text has the kind of a picture, because both are sent as whole files. */
  public List<FileToClassify> of(List<Path> given) {
    List<FileToClassify> files = new ArrayList<>();
    for (Path path : given) {
      List<Path> texts = Files.isDirectory(path) ? textsIn(path) : List.of();
      if (!texts.isEmpty()) {
        texts.forEach(file -> files.add(new FileToClassify(file, Kind.PICTURE)));
      } else if (hasTextName(path) && Files.isReadable(path) && !isTable(path)) {
        files.add(new FileToClassify(path, Kind.PICTURE));
      } else {
        files.addAll(FileToClassify.of(List.of(path)));
      }
    }
    return files;
  }

  private static List<Path> textsIn(Path folder) {
    List<Path> texts =
        FileToClassify.filesIn(folder).stream().filter(TextFiles::hasTextName).toList();
    boolean onlyNotes =
        texts.stream()
            .allMatch(
                file -> String.valueOf(file.getFileName()).matches("(?i)(readme|licen[cs]e|_).*"));
    return onlyNotes && FileToClassify.isFolderOfParts(folder) ? List.of() : texts;
  }

  /** Whether the first line names the column of texts, or has tabs as the training table had. */
  private boolean isTable(Path file) {
    String line = firstLine(file);
    List<String> cells =
        Stream.of(line.split("[,;|\t]")).map(cell -> cell.replace("\"", "").strip()).toList();
    return model.header()
        ? cells.contains(model.texts().get(0).name())
        : "\t".equals(model.delimiter()) && line.split("\t", -1).length == model.columns().size();
  }

  private static String firstLine(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return TextEncoding.text(in.readNBytes(FIRST_LINE_BYTES), null)
          .lines()
          .findFirst()
          .orElse("");
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "\"" + file + "\" cannot be read: " + e.getMessage() + ".", e);
    }
  }
}
