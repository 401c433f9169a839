package io.trainyard.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;

/** Protects existing files from being replaced by {@code --output}. */
public final class NewFileCheck {
  private NewFileCheck() {}

  /** Throws a UsageException if the file exists and may not be replaced. */
  public static void check(Path file, boolean force) {
    if (Files.exists(file) && !force) {
      throw new UsageException(
          "The file \"" + file + "\" exists; choose another --output or add --force.");
    }
  }
}
