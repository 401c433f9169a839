package io.trainyard.system.download;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/** Words the failures of writing a file. */
public final class DiskErrors {
  private DiskErrors() {}

  /** Returns part of a sentence. */
  public static String describe(Path folder, IOException failure) {
    String message = String.valueOf(failure.getMessage());
    if (message.contains("No space left") || message.contains("not enough space")) {
      return "the disk of " + folder + " is full";
    }
    return "%s cannot be written (%s)"
        .formatted(folder, failure instanceof AccessDeniedException ? "access denied" : message);
  }
}
