package io.trainyard.cli.script;

import io.trainyard.contract.internal.script.ProgramOutput;
import java.nio.file.Files;
import java.nio.file.Path;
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
    String status =
        ProgramOutput.of(
            "git",
            "--no-optional-locks",
            "-C",
            folder.toString(),
            "status",
            "--porcelain=v2",
            "-buno");
    String dirty = status.lines().allMatch(line -> line.startsWith("#")) ? "" : "-dirty";
    return HEAD.matcher(status).results().findFirst().map(head -> head.group(1) + dirty);
  }
}
