package io.trainyard.desktop.page.compare;

import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.context.PageContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What is recorded of a script's code.
 *
 * @param changes the lines of its uncommitted changes; empty if none are stored
 */
record RunCode(ScriptSpec spec, List<String> changes) {
  private static final String DIRTY = "-dirty";

  /** Blocking. */
  static RunCode load(PageContext context, String runId) throws IOException {
    TrainyardClient client = context.client();
    ScriptView script = Objects.requireNonNull(client.runs().find(runId).script());
    Optional<ScriptFile> diff =
        script.files().stream().filter(file -> file.name().equals(ScriptFile.CHANGES)).findAny();
    if (diff.isEmpty()) {
      return new RunCode(script.spec(), List.of());
    }
    Path copy = Files.createTempFile("trainyard-", ".diff");
    try {
      client.scripts().download(runId, diff.get(), copy, TransferProgress.NONE);
      // Unlike readAllLines, this accepts source files in other encodings.
      String text = new String(Files.readAllBytes(copy), StandardCharsets.UTF_8);
      return new RunCode(script.spec(), text.lines().toList());
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  Optional<String> commit() {
    return Optional.ofNullable(spec.commit()).map(commit -> commit.replace(DIRTY, ""));
  }

  /** Whether files had changed since the commit, but no diff is stored. */
  boolean lacksChanges() {
    return changes.isEmpty() && spec.commit() != null && spec.commit().endsWith(DIRTY);
  }

  /** The keys of the sentences that say what is known about the code of both. */
  List<String> verdict(RunCode other) {
    ScriptJob job = spec.job();
    ScriptJob otherJob = other.spec.job();
    if (job == null || otherJob == null) {
      return List.of(byGit(other));
    }
    return job.folder().equals(otherJob.folder()) && commit().equals(other.commit())
        ? List.of("sameFolder")
        : List.of(
            job.folder().equals(otherJob.folder()) ? "sameFolder" : "otherFolder", byGit(other));
  }

  private String byGit(RunCode other) {
    if (commit().isEmpty() || other.commit().isEmpty()) {
      return "noGit";
    } else if (!commit().equals(other.commit())) {
      return "otherCommit";
    } else if (lacksChanges() || other.lacksChanges()) {
      return "unknownChanges";
    }
    return changes.equals(other.changes) ? "sameChanges" : "otherChanges";
  }
}
