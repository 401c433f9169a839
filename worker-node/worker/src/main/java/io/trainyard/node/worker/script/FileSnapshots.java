package io.trainyard.node.worker.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.system.script.queue.ScriptWorkspace;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the files of a queued script while it runs, so that a lost computer costs only minutes.
 * What the script deletes leaves the run once newer files are stored.
 */
final class FileSnapshots {
  /** The run's other places are for {@code run.save}, and for the two files that describe it. */
  static final int MAX_FILES = ScriptLimits.MAX_FILES - ResultSink.MAX_SAVED - 2;

  private static final Logger LOG = LoggerFactory.getLogger(FileSnapshots.class);
  private static final Duration INTERVAL = Duration.ofSeconds(60);

  /** For a running upload, and once more after its interruption. It must fit into a shutdown. */
  private static final Duration TIME_TO_END = Duration.ofSeconds(2);

  private final CountDownLatch ended = new CountDownLatch(1);
  private final Map<String, WrittenFiles.Entry> taken = new ConcurrentHashMap<>();
  private final Map<String, Long> stored = new ConcurrentHashMap<>();
  private final Set<String> refused = new HashSet<>();
  private final Map<WrittenFiles.Entry, Integer> refusals = new HashMap<>();
  private final Set<String> restored = new HashSet<>();
  private final ScriptWorkspace workspace;
  private final ResultSink sink;
  private final int most;
  private final Consumer<String> say;

  /** Runs the processes of the script. */
  interface Script {
    ScriptEnd run() throws IOException, InterruptedException;
  }

  FileSnapshots(
      ScriptWorkspace workspace,
      ResultSink sink,
      List<ScriptFile> restored,
      int most,
      Consumer<String> say) {
    this.most = most;
    this.workspace = workspace;
    this.sink = sink;
    this.say = say;
    restored.forEach(file -> stored.put(file.name(), file.bytes()));
    this.restored.addAll(stored.keySet());
  }

  /** Takes snapshots until the script has ended, and then notes what its last files replace. */
  ScriptEnd during(Script script) throws IOException, InterruptedException {
    // A file that could not be restored was not deleted by the script.
    stored.keySet().removeIf(this::isDeleted);
    noteCopies();
    Thread rounds = DaemonThreads.unstarted("script-snapshots", this::repeat);
    rounds.start();
    ScriptEnd end;
    try {
      end = script.run();
    } finally {
      stop(rounds);
    }
    try {
      Map<String, WrittenFiles.Entry> written = written();
      boolean succeeded = Objects.equals(end.exitCode(), 0);
      // After any other end, it is not certain that the last files are whole.
      List<String> deleted =
          succeeded ? outdated(written.keySet(), written, /* all= */ true) : List.of();
      new StoredCopies(stored, deleted, succeeded).saveIn(workspace);
    } catch (IOException e) {
      // On a full disk, the results must still be sent.
      LOG.warn("The run keeps the files that its script has deleted: {}", e.toString());
    }
    return end;
  }

  /** The wait is limited, because opening a pipe that took a file's place can block for ever. */
  private void stop(Thread rounds) throws InterruptedException {
    ended.countDown();
    if (!rounds.join(TIME_TO_END)) {
      rounds.interrupt();
      var _ = rounds.join(TIME_TO_END);
    }
  }

  private void repeat() {
    try {
      while (!ended.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        try {
          round();
        } catch (IOException | RuntimeException e) {
          LOG.warn("The files in {} wait for the next round: {}", workspace.path(), e.toString());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stores the files that have changed and are complete, one at a time. */
  void round() throws IOException {
    Map<String, WrittenFiles.Entry> chosen = new LinkedHashMap<>();
    written().entrySet().stream()
        .limit(most)
        .forEach(file -> chosen.put(file.getKey(), file.getValue()));
    Set<String> waiting = new HashSet<>();
    for (Map.Entry<String, WrittenFiles.Entry> file : chosen.entrySet()) {
      String name = file.getKey();
      if (!file.getValue().equals(taken.get(name)) && !store(name, file.getValue())) {
        waiting.add(ScriptFile.familyOf(name));
      }
    }
    refusals.keySet().retainAll(chosen.values());
    List<String> outdated = outdated(chosen.keySet(), taken, /* all= */ false);
    // A file that waits may be the successor of these.
    List<String> before = List.copyOf(outdated);
    for (String family : waiting) {
      newest(before, name -> ScriptFile.familyOf(name).equals(family))
          .or(() ->
              newest(before, name -> ScriptFile.isWeights(name) && ScriptFile.isWeights(family)))
          .ifPresent(outdated::remove);
    }
    if (ended.getCount() > 0) {
      for (String name : outdated) {
        sink.removeFile(name);
        stored.remove(name);
        taken.remove(name);
      }
      noteCopies();
    }
  }

  private Optional<String> newest(List<String> names, Predicate<String> wanted) {
    return names.stream().filter(wanted).max(Comparator.comparingLong(this::changedNanos));
  }

  /** In the order in which the run gets them. */
  private Map<String, WrittenFiles.Entry> written() throws IOException {
    Map<Path, WrittenFiles.Entry> files = new WrittenFiles(workspace).written();
    Map<String, WrittenFiles.Entry> named = new LinkedHashMap<>();
    // The end of the script says what is left out.
    new ScriptResults(files)
        .toSend(_ -> {})
        .forEach((name, path) -> named.put(name, Objects.requireNonNull(files.get(path))));
    return named;
  }

  /**
   * Returns the stored files that the run can do without. A script may delete its checkpoint before
   * it writes the next, so weights go only if there are newer ones.
   *
   * @param successors the files that the run has or gets
   * @param all whether these are all written files; otherwise, earlier snapshots make room for them
   */
  private List<String> outdated(
      Set<String> current, Map<String, WrittenFiles.Entry> successors, boolean all) {
    long newest =
        successors.entrySet().stream()
            .filter(file -> ScriptFile.isWeights(file.getKey()))
            .mapToLong(file -> file.getValue().changedNanos())
            .max()
            .orElse(Long.MIN_VALUE);
    return stored.keySet().stream()
        .filter(name -> !current.contains(name) && !sink.isSaved(name))
        .filter(name -> isDeleted(name) || !(all || restored.contains(name)))
        .filter(name -> !ScriptFile.isWeights(name) || changedNanos(name) < newest)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** A restored file is older than all that this attempt has written. */
  private long changedNanos(String name) {
    WrittenFiles.Entry file = taken.get(name);
    return file == null ? Long.MIN_VALUE : file.changedNanos();
  }

  private boolean isDeleted(String name) {
    return Files.notExists(workspace.script().resolve(name), LinkOption.NOFOLLOW_LINKS);
  }

  private boolean store(String name, WrittenFiles.Entry listed) throws IOException {
    // The storage may get room again, but each try uploads the file, so the pauses double.
    Integer rounds = refusals.computeIfPresent(listed, (_, earlier) -> earlier + 1);
    if (rounds != null && Integer.bitCount(rounds) != 1) {
      return false;
    }
    Path copy = workspace.state().resolve("snapshot");
    long free = Files.getFileStore(workspace.state()).getUsableSpace();
    if (ended.getCount() == 0 || free - listed.bytes() < ScriptWorkspaces.MIN_FREE_BYTES / 2) {
      return false;
    }
    try {
      if (!new LiveFile(workspace.path(), listed.path()).copyTo(copy) || ended.getCount() == 0) {
        return false;
      }
      sink.storeSnapshot(name, copy);
      stored.put(name, Files.size(copy));
      taken.put(name, listed);
      noteCopies();
      return true;
    } catch (TrainyardException e) {
      if (e.code().status() >= 500 && e.code() != ErrorCode.INSUFFICIENT_STORAGE) {
        throw e;
      } else if (refused.add(e.code().name())) {
        say.accept(name + " is not stored while the script runs: " + e.getMessage());
      }
      refusals.putIfAbsent(listed, 1);
      return false;
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private void noteCopies() throws IOException {
    new StoredCopies(stored, List.of(), false).saveIn(workspace);
  }
}
