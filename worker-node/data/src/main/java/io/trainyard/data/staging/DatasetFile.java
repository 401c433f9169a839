package io.trainyard.data.staging;

import io.trainyard.contract.codec.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded file and the uploader's name for it, made safe for display.
 *
 * @param labelLists names in lower case of columns that may be the label; other lists in Parquet
 *     are not read
 * @param encoding of its text, or of the texts in it, if the user has named one
 */
public record DatasetFile(
    Path path, String name, Set<String> labelLists, @Nullable TextEncoding encoding) {
  public static DatasetFile of(Path path, String name) {
    return new DatasetFile(path, name, Set.of(), null);
  }

  public DatasetFile withLabelLists(Set<String> columns) {
    return new DatasetFile(path, name, columns, encoding);
  }

  public DatasetFile withEncoding(@Nullable TextEncoding named) {
    return new DatasetFile(path, name, labelLists, named);
  }

  /** A file that was unpacked from this one. */
  public DatasetFile unpacked(Path copy, String innerName) {
    return new DatasetFile(copy, innerName, labelLists, encoding);
  }

  /** Its first bytes, which tell its format; fewer if it is shorter. */
  public byte[] start(int bytes) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return in.readNBytes(bytes);
    }
  }
}
