package io.trainyard.data.picture.folder;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.TableRows;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Classes that a table beside the pictures lists, with the name of a picture in each row. */
final class LabelTable implements ClassSource {
  private final Map<String, String> classes;

  private LabelTable(Map<String, String> classes) {
    this.classes = classes;
  }

  /**
   * Reads a table.
   *
   * @param folder for files that are needed meanwhile
   * @param pictures the names of some pictures, without folders and endings
   * @return empty if the file does not list pictures with their classes
   */
  static Optional<LabelTable> read(DatasetFile file, Path folder, Set<String> pictures)
      throws IOException {
    try {
      LabelColumns columns = columns(file, folder, pictures);
      Optional<String> picture = columns.picture();
      Optional<String> label = columns.label();
      return picture.isEmpty() || label.isEmpty()
          ? Optional.empty()
          : Optional.of(new LabelTable(classes(file, folder, picture.get(), label.get())));
    } catch (TrainyardException e) {
      return Optional.empty(); // It is no table, but for example a licence.
    }
  }

  private static LabelColumns columns(DatasetFile file, Path folder, Set<String> pictures)
      throws IOException {
    try (TableRows rows = TableRows.open(file, folder)) {
      LabelColumns columns = new LabelColumns(rows.columns(), pictures);
      for (var row = rows.next(); row.isPresent(); row = rows.next()) {
        columns.add(row.get());
      }
      return columns;
    }
  }

  private static Map<String, String> classes(
      DatasetFile file, Path folder, String picture, String label) throws IOException {
    Map<String, String> classes = new HashMap<>();
    Map<String, String> names = new HashMap<>();
    try (TableRows rows = TableRows.open(file, folder)) {
      for (var row = rows.next(); row.isPresent(); row = rows.next()) {
        String name = row.get().getOrDefault(label, "").strip();
        if (!name.isEmpty()) {
          // One string for each class, not for each row.
          classes.put(
              path(row.get().getOrDefault(picture, "")), names.computeIfAbsent(name, same -> same));
        }
      }
    }
    return classes;
  }

  /** The table may name a picture with some of its folders, or without any. */
  @Override
  public Optional<String> classOf(ArchivePath picture) {
    List<String> folders = picture.folders();
    for (int from = 0; from < folders.size(); from++) {
      String path = String.join("/", folders.subList(from, folders.size())) + "/" + picture.stem();
      if (classes.containsKey(path)) {
        return Optional.of(classes.get(path));
      }
    }
    return Optional.ofNullable(classes.get(picture.stem()));
  }

  /** The path of a picture as a table names it, without the ending. */
  static String path(String cell) {
    String path = Normalizer.normalize(cell.strip().replace('\\', '/'), Normalizer.Form.NFC);
    return ArchivePath.withoutEnding(path.startsWith("./") ? path.substring(2) : path);
  }
}
