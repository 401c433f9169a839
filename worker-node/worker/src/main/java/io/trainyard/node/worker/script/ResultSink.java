package io.trainyard.node.worker.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.script.queue.FileList;
import io.trainyard.system.script.queue.KeyFiles;
import io.trainyard.system.script.queue.ScriptWorkspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Deletes a file of a workspace only once its run has stored it, and tells the run what stays. So a
 * later worker can go on where a killed one has stopped.
 */
final class ResultSink implements ScriptSink {
  /** The run's other places are for the results, which come last. */
  static final int MAX_SAVED = ScriptLimits.MAX_FILES * 3 / 4;

  private final Set<String> saved = new HashSet<>();
  private final ScriptSink master;
  private final ScriptWorkspace workspace;
  private final String computer;

  ResultSink(ScriptSink master, ScriptWorkspace workspace, String computer) {
    this.master = master;
    this.workspace = workspace;
    this.computer = computer;
  }

  @Override
  public Optional<String> id() {
    return master.id();
  }

  @Override
  public ScriptReceipt report(ScriptReport report) {
    return master.report(report);
  }

  @Override
  public Map<String, Path> collectResults(Consumer<String> leftOut) throws IOException {
    Map<String, Path> results = sweep().toSend(leftOut);
    StoredCopies copies = StoredCopies.of(workspace);
    List<String> cut = new ArrayList<>();
    for (Map.Entry<String, Path> file : results.entrySet()) {
      if (copies.seemsCutOff(file.getKey(), file.getValue())) {
        cut.add(file.getKey());
      }
    }
    if (!cut.isEmpty()) {
      leftOut.accept(
          "Not sent back, because the end of the script may have cut them off: "
              + FileList.of(cut));
      cut.forEach(results::remove);
    }
    return results;
  }

  @Override
  public Optional<Integer> resumedAttempt() {
    return master.resumedAttempt();
  }

  @Override
  public RankReport.Answer reportRanks(RankReport report) {
    return master.reportRanks(report);
  }

  /** Stores a copy that was taken while the script runs. It does not count as saved. */
  void storeSnapshot(String name, Path copy) {
    master.storeFile(name, copy);
  }

  /** What the script has handed to {@code run.save} stays, also if it deletes the original. */
  @Override
  public void removeFile(String name) {
    if (!isSaved(name)) {
      master.removeFile(name);
    }
  }

  synchronized boolean isSaved(String name) {
    return saved.contains(name);
  }

  @Override
  public void storeFile(String name, Path content) {
    refuseKey(name);
    if (content.startsWith(workspace.spool()) && !hasPlaceFor(name)) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "A queued script can save " + MAX_SAVED + " files before its end.");
    }
    // After an interruption, the spool can name a file that is stored already.
    if (Files.exists(content)) {
      master.storeFile(name, content);
      // If this fails, the file only counts as unsent.
      var _ = content.toFile().delete();
    }
  }

  private static void refuseKey(String name) {
    if (KeyFiles.leadsToKey(name)) {
      throw new TrainyardException(ErrorCode.INVALID_REQUEST, "Keys are never sent.");
    }
  }

  @Override
  public Named label(ScriptTraining training) {
    return master.label(training);
  }

  @Override
  public ScriptSink forRun(String runId) {
    return new WithoutResults(master.forRun(runId));
  }

  /** The results of a script belong to its first run. */
  private record WithoutResults(ScriptSink master) implements ScriptSink {
    @Override
    public ScriptReceipt report(ScriptReport report) {
      return master.report(report);
    }

    @Override
    public void storeFile(String name, Path content) {
      refuseKey(name);
      master.storeFile(name, content);
    }

    @Override
    public void end(ScriptEnd end) {
      master.end(end);
    }
  }

  private synchronized boolean hasPlaceFor(String name) {
    return saved.contains(name) || (saved.size() < MAX_SAVED && saved.add(name));
  }

  /** The script may have deleted the original of what it has handed to {@code run.save}. */
  @Override
  public void refused(String name, Path content) throws IOException {
    if (content.startsWith(workspace.spool()) && Files.exists(content)) {
      // Not every system takes every name, and the hash keeps similar ones apart.
      String plain = name.substring(Math.max(0, name.length() - 100)).replaceAll("[^\\w.-]", "_");
      Path kept =
          workspace
              .path()
              .resolve("saved")
              .resolve(Integer.toHexString(name.hashCode()) + "-" + plain);
      Files.createDirectories(Objects.requireNonNull(kept.getParent()));
      PatientFiles.move(content, kept, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Override
  public void end(ScriptEnd end) {
    // During an outage, this fails before the folder is listed again.
    var _ = report(new ScriptReport(List.of(), null));
    try {
      ScriptResults left = sweep();
      left.asUnsent(computer, workspace.script())
          .ifPresent(unsent -> report(new ScriptReport(List.of(), unsent)));
      if (!left.hasWeights()) {
        StoredCopies.of(workspace).deleted().forEach(this::removeFile);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      master.end(end);
    }
  }

  /** Deletes the workspace if its run has all of it. */
  void release() throws IOException {
    if (!workspace.isPending() && new WrittenFiles(workspace).sweep().isEmpty()) {
      workspace.delete();
    }
  }

  private ScriptResults sweep() throws IOException {
    return new ScriptResults(new WrittenFiles(workspace).sweep());
  }
}
