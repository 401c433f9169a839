package io.trainyard.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs a Python program whose error stream goes to a file. */
final class LoggedCommand {
  private LoggedCommand() {}

  /**
   * Returns the program's standard output. Its standard input stays open while this process lives.
   *
   * @throws IOException if it cannot be started or fails; the message has its last error
   */
  static String run(List<String> command, Path log) throws IOException, InterruptedException {
    Files.createDirectories(log.resolveSibling(""));
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
    // Else each start would compile PyTorch's sources again, which no user waits for.
    builder.environment().remove("PYTHONDONTWRITEBYTECODE");
    Process process = builder.start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      int exitCode = process.waitFor();
      if (exitCode == 0) {
        return output;
      }
      String error = Words.safe(lastLine(new String(Files.readAllBytes(log), UTF_8)));
      throw new IOException(error.isEmpty() ? "exit code " + exitCode : error + "; see " + log);
    } finally {
      process.destroyForcibly();
    }
  }

  static String lastLine(String text) {
    return text.strip().replaceFirst("(?s).*\n", "");
  }
}
