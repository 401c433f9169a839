package io.trainyard.data.staging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * An uploaded file and the uploader's name for it, made safe for display.
 *
 * @param labelLists names in lower case of columns that may be the label; other lists in Parquet
 *     are not read
 */
public record DatasetFile(Path path, String name, Set<String> labelLists) {
  public static DatasetFile of(Path path, String name) {
    return new DatasetFile(path, name, Set.of());
  }

  public DatasetFile withLabelLists(Set<String> columns) {
    return new DatasetFile(path, name, columns);
  }

  /** Its first bytes, which tell its format; fewer if it is shorter. */
  public byte[] start(int bytes) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return in.readNBytes(bytes);
    }
  }
}
