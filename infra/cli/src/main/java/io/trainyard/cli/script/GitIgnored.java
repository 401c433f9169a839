package io.trainyard.cli.script;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.contract.internal.queue.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks git what it ignores. */
final class GitIgnored {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private GitIgnored() {}

  /** Returns the ignored files and folders, also by a .gitignore without a repository. */
  static Set<Path> below(Path folder, Map<String, String> environment) throws IOException {
    boolean repository =
        Stream.iterate(folder, Objects::nonNull, Path::getParent)
            .anyMatch(parent -> Files.exists(parent.resolve(".git")));
    if (repository) {
      Set<Path> ignored = list(folder, List.of(git(environment)));
      // A repository far above, such as that of a home folder, may ignore everything.
      if (!ignored.contains(folder)) {
        return ignored;
      }
    }
    return Files.exists(folder.resolve(".gitignore"))
        ? withoutRepository(folder, git(environment))
        : Set.of();
  }

  private static Set<Path> withoutRepository(Path folder, String git) throws IOException {
    Path empty = Files.createTempDirectory("trainyard-git");
    try {
      var unused =
          Programs.output(new ProcessBuilder(git, "init", "--bare", empty.toString()), TIMEOUT);
      return list(folder, List.of(git, "--git-dir=" + empty, "--work-tree=" + folder));
    } finally {
      PatientFiles.deleteTree(empty);
    }
  }

  private static Set<Path> list(Path folder, List<String> git) {
    List<String> command = new ArrayList<>(git);
    command.addAll(
        List.of("ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"));
    try {
      return Stream.of(
              Programs.output(new ProcessBuilder(command).directory(folder.toFile()), TIMEOUT)
                  .split("\0"))
          .filter(name -> !name.isEmpty())
          .map(name -> folder.resolve(name).normalize())
          .collect(Collectors.toSet());
    } catch (IOException e) {
      throw new UsageException(
          "Nothing was sent, because git cannot tell what it ignores in %s. `git status` there says why. (%s)"
              .formatted(folder, e.getMessage()));
    }
  }

  private static String git(Map<String, String> environment) {
    return Programs.find("git", environment)
        .orElseThrow(
            () ->
                new UsageException(
                    "Nothing was sent. Install git, so that the files that it ignores stay here."))
        .toString();
  }
}
