package io.trainyard.cli.script;

import io.trainyard.contract.internal.queue.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commit from which a script runs. */
final class GitCommit {
  private static final Pattern HEAD = Pattern.compile("(?m)^# branch.oid ([0-9a-f]{7,64})$");

  private GitCommit() {}

  /** Returns the hash, with "-dirty" if a tracked file has changed. */
  static Optional<String> of(Path folder) {
    // A Mac without git answers each call of it with a dialog.
    if (Stream.iterate(folder, Objects::nonNull, Path::getParent)
        .noneMatch(parent -> Files.exists(parent.resolve(".git")))) {
      return Optional.empty();
    }
    var git = new ProcessBuilder("git", "--no-optional-locks", "status", "--porcelain=v2", "-buno");
    try {
      String status = Programs.output(git.directory(folder.toFile()), Duration.ofSeconds(3));
      String dirty = status.lines().allMatch(line -> line.startsWith("#")) ? "" : "-dirty";
      return HEAD.matcher(status).results().findFirst().map(head -> head.group(1) + dirty);
    } catch (IOException e) {
      // Without git, a run has no commit.
      return Optional.empty();
    }
  }
}
