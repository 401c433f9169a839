package io.trainyard.node.cache;

import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.function.IOFunction;

/** Reads stored files, such as models. Blocking; safe for use by any thread. */
@FunctionalInterface
public interface StoredFiles {
  /** Writes a file, each part verified; returns false if it does not exist. */
  boolean copyTo(String id, OutputStream out) throws IOException;

  /** Uses a temporary copy, so that a large file takes no memory. Empty if it does not exist. */
  default <T> Optional<T> withCopy(String id, IOFunction<Path, T> use) throws IOException {
    Path copy = Files.createTempFile("trainyard-model", ".zip");
    try {
      try (OutputStream out = Files.newOutputStream(copy)) {
        if (!copyTo(id, out)) {
          return Optional.empty();
        }
      }
      return Optional.of(use.apply(copy));
    } finally {
      PatientFiles.delete(copy);
    }
  }
}
