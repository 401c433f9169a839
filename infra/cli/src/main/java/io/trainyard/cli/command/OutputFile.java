package io.trainyard.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that saves a file. An existing file is replaced only with --force. */
public final class OutputFile {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE")
  private @Nullable Path output;

  @Option(names = "--force")
  private boolean force;

  /** Returns the checked file to write, which is {@code usual} without {@code --output}. */
  public Path orElse(Path usual) {
    Path file = output == null ? usual : output;
    check(file, force);
    return file;
  }

  /** Throws a UsageException if the file exists and may not be replaced. */
  public static void check(Path file, boolean force) {
    if (Files.exists(file) && !force) {
      throw new UsageException(
          "The file \"" + file + "\" exists; choose another --output or add --force.");
    }
  }
}
