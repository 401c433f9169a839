package io.trainyard.node.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.node.run.Run;
import io.trainyard.node.service.Scripts.Sender;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores and removes the files of a script's run. Blocking; thread-safe.
 *
 * @param started returns the run of a sender as it is now, or throws if that may not report
 */
record KeptFiles(
    ScriptTracker tracker,
    BlobStore blobs,
    ScriptArchives archives,
    Function<Sender, Run> started) {
  ScriptFile store(Sender sender, String given, Path content, @Nullable Long modifiedAt)
      throws IOException {
    Run run = started.apply(sender);
    String name = nameIn(run, sender, given);
    ScriptFile.checkName(name);
    if (Files.size(content) > ScriptLimits.MAX_FILE_BYTES) {
      throw new TrainyardException(
          ErrorCode.BODY_TOO_LARGE, "A file of a run can have at most 2 GB.");
    }
    var _ = makingRoom(run, name);
    archives.checkRoomFor(run, name, Files.size(content));
    BlobRecord blob =
        blobs.putVerified(
            BlobKind.MANIFEST,
            out -> Files.copy(content, out),
            Map.of(
                BlobRecord.RUN,
                run.id(),
                BlobRecord.ATTEMPT,
                Integer.toString(run.attemptNumber())));
    ScriptFile file = new ScriptFile(name, blob.id(), blob.rawBytes(), modifiedAt);
    synchronized (tracker.inbox(run)) {
      makingRoom(started.apply(sender), name)
          .ifPresent(oldest -> removeStored(sender, oldest.name()));
      tracker.append(new ScriptEvent.ScriptUpdated(run.id(), null, file, null, null));
    }
    return file;
  }

  /**
   * In a full run, the oldest file of an earlier attempt gives way, or no checkpoint could follow.
   */
  static Optional<ScriptFile> makingRoom(Run run, String name) {
    int rank = run.ranks().isPresent() ? RankPlace.rankOf(name) : 0;
    int share = run.ranks().map(RankOptions::filesOfFurtherWorker).orElse(0);
    List<ScriptFile> files =
        run.files().stream()
            .filter(it -> rank == 0 || RankPlace.rankOf(it.name()) == rank)
            .toList();
    boolean crowded = rank > 0 && files.size() >= share;
    if (!crowded && run.files().size() < ScriptLimits.MAX_FILES) {
      return Optional.empty();
    }
    if (files.stream().anyMatch(file -> file.name().equals(name))) {
      return Optional.empty();
    }
    return Optional.of(
        Objects.requireNonNull(run.script()).earlier().stream()
            .flatMap(attempt -> attempt.files().stream())
            .filter(file -> !file.describesRun() && files.contains(file))
            .min(
                Comparator.comparingLong(file -> Objects.requireNonNullElse(file.modifiedAt(), 0L)))
            .orElseThrow(() ->
                new TrainyardException(
                    ErrorCode.ILLEGAL_TRANSITION,
                    crowded
                        ? "Each worker after the first can keep at most " + share + " files."
                        : "A run can keep at most " + ScriptLimits.MAX_FILES + " files.")));
  }

  void remove(Sender sender, String name) {
    removeStored(sender, nameIn(started.apply(sender), sender, name));
  }

  private static String nameIn(Run run, Sender sender, String name) {
    return RankPlace.fileName(run.ranks().map(it -> it.firstRank(sender.place())).orElse(0), name);
  }

  private void removeStored(Sender sender, String name) {
    synchronized (tracker.inbox(started.apply(sender))) {
      if (started.apply(sender).files().stream().anyMatch(file -> file.name().equals(name))) {
        tracker.append(new ScriptEvent.ScriptFilesRemoved(sender.runId(), List.of(name)));
      }
    }
  }
}
