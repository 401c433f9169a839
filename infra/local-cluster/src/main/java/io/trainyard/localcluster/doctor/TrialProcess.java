package io.trainyard.localcluster.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A program that a check runs to see whether it works. Blocking.
 *
 * @param environment variables in addition to those of this process
 */
record TrialProcess(List<String> command, Path folder, Map<String, String> environment) {
  /** Much longer than any check takes, even on a busy computer. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  static TrialProcess of(List<String> command) {
    return new TrialProcess(command, Path.of("").toAbsolutePath(), Map.of());
  }

  /**
   * The result of the program.
   *
   * @param exitCode above 128 if a signal ended the program
   * @param output output on both streams, or the reason why the program did not start
   */
  record Outcome(int exitCode, String output) {
    static final int TIMED_OUT = -1;
    static final int NOT_STARTED = -2;

    boolean succeeded() {
      return exitCode == 0;
    }

    String lastLine() {
      return output.strip().replaceFirst("(?s).*\n", "");
    }
  }

  Outcome run() throws IOException {
    return run(TIMEOUT);
  }

  Outcome run(Duration timeout) throws IOException {
    Path output = Files.createTempFile("trainyard-doctor", ".txt");
    try {
      int exitCode = await(program(output).start(), timeout);
      return new Outcome(exitCode, new String(Files.readAllBytes(output), UTF_8));
    } catch (IOException e) {
      return new Outcome(Outcome.NOT_STARTED, String.valueOf(e.getMessage()));
    } finally {
      PatientFiles.delete(output);
    }
  }

  private ProcessBuilder program(Path output) {
    ProcessBuilder program =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    program.environment().putAll(environment);
    return program;
  }

  /** Keeps the input stream open, because the processes of Trainyard end when it closes. */
  private static int await(Process process, Duration timeout) {
    try {
      if (process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        return process.exitValue();
      }
      process.destroyForcibly().waitFor();
      return Outcome.TIMED_OUT;
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new LocalClusterException("The check of this computer was interrupted.", e);
    }
  }
}
