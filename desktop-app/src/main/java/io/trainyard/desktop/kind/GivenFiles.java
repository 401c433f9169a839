package io.trainyard.desktop.kind;

import io.trainyard.client.FileToClassify;
import java.nio.file.Path;
import java.util.List;

/** What the files that the user gives stand for. */
public sealed interface GivenFiles {
  /** One file or folder, whose items the master reads and answers as a table. */
  record Whole(Path path) implements GivenFiles {}

  /** Files with one item each. With thumbnails, a click shows a file in the input card. */
  record Items(List<Path> files, boolean thumbnails) implements GivenFiles {}

  /** Nothing that the model takes. */
  record Unfit() implements GivenFiles {}

  static List<Path> paths(List<FileToClassify> files, FileToClassify.Kind kind) {
    return files.stream().filter(file -> file.kind() == kind).map(FileToClassify::path).toList();
  }
}
