package io.trainyard.desktop.shared.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An item that the user decides about: one of the dataset, or a new one.
 *
 * @param split with the index, the place of an item of the dataset; null for a new item
 * @param file the absolute path of a new item's file
 * @param item a row or a recording of that file, as its prediction names it; null for all of it
 * @param modified when the file of that item was last written, in milliseconds
 * @param cells a new row that has no file
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Subject(
    @Nullable String split,
    long index,
    @Nullable String file,
    @Nullable String item,
    @Nullable Long modified,
    @Nullable Map<String, String> cells) {

  public static Subject at(String split, long index) {
    return new Subject(split, index, null, null, null, null);
  }

  public static Subject ofFile(Path file) {
    return new Subject(null, 0, file.toAbsolutePath().toString(), null, null, null);
  }

  /** Rows are named by their numbers, which mean other rows once the file is edited. */
  static Subject within(Path file, String item, long modified) {
    return new Subject(null, 0, file.toAbsolutePath().toString(), item, modified, null);
  }

  public static Subject ofRow(Map<String, String> cells) {
    return new Subject(null, 0, null, null, null, new LinkedHashMap<>(cells));
  }

  boolean stored() {
    return split != null;
  }

  Optional<Path> path() {
    return Optional.ofNullable(file).map(Path::of);
  }

  /** Identifies the item. For one of the dataset, the master's conflicts use the same key. */
  String key() {
    if (stored()) {
      return split + ":" + index;
    }
    return file == null ? "row " + cells : item == null ? file : file + "#" + item + "@" + modified;
  }
}
