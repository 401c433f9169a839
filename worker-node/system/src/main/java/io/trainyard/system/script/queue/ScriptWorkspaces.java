package io.trainyard.system.script.queue;

import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.file.LockFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The workspaces of the queued scripts of one computer. Its workers, its supervisor and its
 * commands agree through lock files here, so a killed process leaves no state behind.
 */
public record ScriptWorkspaces(Path root) {
  /** For how long a script may save after Trainyard has asked it to stop. */
  public static final Duration TIME_TO_SAVE = Duration.ofSeconds(30);

  /** With the time to send its files. The next start sends the rest. */
  public static final Duration TIME_TO_STOP = Duration.ofSeconds(60);

  public static final long MIN_FREE_BYTES = 2_000_000_000L;

  /** They lie outside the folder for a joined cluster, which is deleted on leaving it. */
  public static ScriptWorkspaces of(Path home) {
    boolean joined = Files.exists(home.resolve("box-joined").resolve("joined.json"));
    return new ScriptWorkspaces(
        joined ? home.resolveSibling("script-files") : home.resolve("script-files"));
  }

  public ScriptWorkspace of(String runId) {
    return new ScriptWorkspace(root.resolve(runId));
  }

  public List<ScriptWorkspace> all() {
    return Stream.of(Objects.requireNonNullElse(root.toFile().listFiles(), new File[0]))
        .sorted()
        .map(folder -> new ScriptWorkspace(folder.toPath()))
        .filter(workspace -> Files.isDirectory(workspace.state()))
        .toList();
  }

  public List<ScriptWorkspace> running() throws IOException {
    List<ScriptWorkspace> running = new ArrayList<>();
    for (ScriptWorkspace workspace : all()) {
      if (workspace.isRunning()) {
        running.add(workspace);
      }
    }
    return running;
  }

  /** Names the running scripts, as in "a (3f2c), b (9d01)". Returns empty if there are none. */
  public Optional<String> runningNames() throws IOException {
    List<String> names = new ArrayList<>();
    for (ScriptWorkspace workspace : running()) {
      names.add(workspace.runName() + " (" + workspace.runId() + ")");
    }
    return names.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", names));
  }

  /** Returns false if a script still runs after this time. */
  public boolean awaitIdle(Duration longest) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + longest.toNanos();
    for (List<ScriptWorkspace> left = running(); !left.isEmpty(); left = running()) {
      Duration rest = Duration.ofNanos(deadline - System.nanoTime());
      if (rest.isNegative() || !left.get(0).awaitEnd(rest)) {
        return false;
      }
    }
    return true;
  }

  /** No script starts here until the lock is closed. */
  public LockFile hold() throws IOException, InterruptedException {
    return lock(Files.createDirectories(root).resolve("hold"));
  }

  /** Also asks the running scripts to save and end. */
  public LockFile stop() throws IOException, InterruptedException {
    return lock(Files.createDirectories(root).resolve("stop"));
  }

  public boolean mustStop() throws IOException {
    return LockFile.isHeld(root.resolve("stop"));
  }

  /** Returns why no further script may start here. */
  public Optional<ScriptOffer.Obstacle> obstacle() throws IOException {
    if (mustStop() || LockFile.isHeld(root.resolve("hold"))) {
      return Optional.of(ScriptOffer.Obstacle.STOPPING);
    }
    return Files.getFileStore(Files.createDirectories(root)).getUsableSpace() < MIN_FREE_BYTES
        ? Optional.of(ScriptOffer.Obstacle.DISK_FULL)
        : Optional.empty();
  }

  /** The wait is for a process that only asks whether the lock is held. */
  static LockFile lock(Path file) throws IOException, InterruptedException {
    return LockFile.acquire(file, Duration.ofSeconds(5))
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.ILLEGAL_TRANSITION, "Another command of Trainyard holds " + file + "."));
  }
}
