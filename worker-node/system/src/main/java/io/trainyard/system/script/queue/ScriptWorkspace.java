package io.trainyard.system.script.queue;

import io.trainyard.contract.codec.Words;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.OwnerOnly;
import io.trainyard.system.file.PatientFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder of one queued script. It outlasts its worker, and stays for as long as it has a file
 * that the script has written and its run lacks.
 */
public record ScriptWorkspace(Path path) {
  /**
   * The name is RUN, or RUN.ATTEMPT after a resume, because the earlier attempt may have unsent
   * files. The further workers of a script with ranks have RUN.ATTEMPT.PLACE.
   */
  public static String nameOf(String runId, int attempt, boolean resumed, int place) {
    return runId + (resumed || place > 0 ? "." + attempt : "") + (place > 0 ? "." + place : "");
  }

  public String runId() {
    return path.getFileName().toString().replaceFirst("(\\.\\d{1,9}){1,2}$", "");
  }

  /** Returns empty for the first worker of a run that has not been resumed. */
  public Optional<Integer> attempt() {
    return numbers().findFirst();
  }

  public int place() {
    return numbers().skip(1).findFirst().orElse(0);
  }

  private Stream<Integer> numbers() {
    String suffix = path.getFileName().toString().substring(runId().length());
    return Stream.of(suffix.split("\\.")).skip(1).map(Integer::valueOf);
  }

  /** Trainyard's own files, which are no results. */
  public Path state() {
    return path.resolve(".trainyard");
  }

  public Path spool() {
    return state().resolve("spool");
  }

  /** The script's working directory. */
  public Path script() {
    return path.resolve("script");
  }

  /** Creates the workspace. It counts as running until the lock is closed. */
  public LockFile occupy(String runName) throws IOException, InterruptedException {
    Files.createDirectories(state());
    OwnerOnly.restrict(Objects.requireNonNull(path.getParent()));
    Files.writeString(state().resolve("name"), runName);
    return ScriptWorkspaces.lock(state().resolve("running"));
  }

  public boolean isRunning() throws IOException {
    return LockFile.isHeld(state().resolve("running"));
  }

  boolean awaitEnd(Duration longest) throws IOException, InterruptedException {
    return LockFile.awaitRelease(state().resolve("running"), longest);
  }

  /** Whether its run still lacks the end, the output or files that it could take. */
  public boolean isPending() {
    return Files.exists(spool());
  }

  public String runName() throws IOException {
    try {
      return Words.printable(Files.readString(state().resolve("name")));
    } catch (NoSuchFileException justDeleted) {
      return runId();
    }
  }

  /** Deletes the state last, so that what an interruption leaves is still listed. */
  public void delete() throws IOException {
    for (File part : Objects.requireNonNullElse(path.toFile().listFiles(), new File[0])) {
      if (!part.toPath().equals(state())) {
        PatientFiles.deleteTree(part.toPath());
      }
    }
    PatientFiles.deleteTree(path);
  }
}
