package io.trainyard.node.script;

import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RunMedia;
import io.trainyard.contract.script.ScriptArchive;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptMediaList;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.contract.team.Person;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.master.SubmissionService;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.service.Runs;
import io.trainyard.node.service.Scripts;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredMedia;
import io.trainyard.system.script.TrainingIds;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Answers the requests about scripts. Blocking; safe for use by any thread. */
public record ScriptService(
    Journal journal,
    SubmissionService submissions,
    Runs runs,
    ScriptTracker tracker,
    ScriptTelemetry telemetry,
    BlobStore blobs,
    ScriptArchives archives)
    implements Scripts {
  @Override
  public RunView begin(ScriptRequest request, @Nullable String person, @Nullable String key) {
    // Only a worker needs secrets, to run a queued script.
    ScriptRequest stored = request.script().job() == null ? request.masked() : request;
    Run run = submissions.as(person).submit(archives.checked(stored, person), key);
    if (run.phase() instanceof RunPhase.Tracked
        && run.lastAttempt().orElseThrow().started() == null) {
      tracker.append(telemetry.start(run.id()));
    }
    tracker.inbox(run).hideSecretsOf(request.script().command());
    return runs.find(run.id());
  }

  @Override
  public RunView training(String runId, ScriptTraining training) {
    // The runs of a command report at the same time, and each changes the tags of the first.
    synchronized (tracker.inbox(started(runId))) {
      Run first = started(runId);
      GroupLabels labels = new GroupLabels(first);
      Run run = first;
      if (training.number() > 1) {
        String person = first.spec().submittedBy();
        String key = TrainingIds.key(runId, training.number());
        run = script(begin(labels.furtherRun(), person, key).runId());
        labels
            .changes(first, new ScriptTraining(1, null, null, null), true)
            .ifPresent(change -> runs.annotate(runId, change));
      }
      String id = run.id();
      return labels
          .changes(run, training, false)
          .map(change -> runs.annotate(id, change))
          .orElseGet(() -> runs.find(id));
    }
  }

  @Override
  public ScriptArchive storeArchive(Path zip, Person person) throws IOException {
    return archives.store(zip, person);
  }

  @Override
  public ScriptArchive archive(String id, @Nullable String person) {
    return archives.require(id, person);
  }

  @Override
  public ScriptReceipt report(String runId, ScriptReport report) {
    for (ScriptBatch batch : report.batches()) {
      // Points are complete by their constructor, and there are many.
      Complete.lacks(batch.withPoints(List.of()))
          .ifPresent(field -> {
            throw new TrainyardException(
                ErrorCode.INVALID_REQUEST, "The report lacks " + field + ".");
          });
      // Senders count in their own JSON, which may be a little shorter.
      if (Json.compact(batch).length > 2 * ScriptLimits.MAX_BATCH_BYTES) {
        throw new TrainyardException(
            ErrorCode.BODY_TOO_LARGE,
            "A batch can have at most " + ScriptLimits.MAX_BATCH_BYTES + " bytes.");
      }
    }
    Run run = started(runId);
    if (report.unsent() != null) {
      tracker.append(new ScriptEvent.ScriptUpdated(runId, null, null, null, report.unsent()));
    }
    ScriptReceipt receipt = tracker.inbox(run).receive(run, report.batches());
    if (journal.registry().find(runId).isEmpty()) {
      // The run was deleted while its media were written.
      telemetry.media().remove(runId);
    }
    return receipt;
  }

  @Override
  public RunMedia media(String runId) {
    Map<String, Map<ScriptMedia.Kind, SortedSet<Long>>> steps = new TreeMap<>();
    for (MediaTable.Entry entry : telemetry.media().entries(script(runId).id())) {
      steps
          .computeIfAbsent(entry.name(), _ -> new EnumMap<>(ScriptMedia.Kind.class))
          .computeIfAbsent(entry.kind(), _ -> new TreeSet<>())
          .add(entry.step());
    }
    List<RunMedia.Series> series = new ArrayList<>();
    steps.forEach((name, kinds) ->
        kinds.forEach((kind, at) -> series.add(new RunMedia.Series(name, kind, List.copyOf(at)))));
    return new RunMedia(series);
  }

  @Override
  public ScriptMediaList media(String runId, String name, long step) {
    List<StoredMedia> stored = telemetry.media().atStep(script(runId).id(), name, step);
    return new ScriptMediaList(stored.stream().map(StoredMedia::item).toList());
  }

  @Override
  public RunView end(String runId, ScriptEnd end) {
    Run run = started(runId);
    tracker.inbox(run).conclude(run);
    if (!run.hasEnded()) {
      tracker.append(new ScriptEvent.ScriptEnded(runId, end, null));
    }
    return runs.find(runId);
  }

  @Override
  public ScriptFile storeFile(String runId, String name, Path content) throws IOException {
    ScriptFile.checkName(name);
    Run run = started(runId);
    if (Files.size(content) > ScriptLimits.MAX_FILE_BYTES) {
      throw new TrainyardException(
          ErrorCode.BODY_TOO_LARGE, "A file of a run can have at most 2 GB.");
    }
    List<ScriptFile> files = Objects.requireNonNull(run.script()).files();
    if (files.size() >= ScriptLimits.MAX_FILES
        && files.stream().noneMatch(file -> file.name().equals(name))) {
      throw new TrainyardException(
          ErrorCode.ILLEGAL_TRANSITION,
          "A run can keep at most " + ScriptLimits.MAX_FILES + " files.");
    }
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
    ScriptFile file = new ScriptFile(name, blob.id(), blob.rawBytes());
    tracker.append(new ScriptEvent.ScriptUpdated(runId, null, file, null, null));
    return file;
  }

  @Override
  public ScriptFile file(String runId, String name) {
    return Objects.requireNonNull(script(runId).script()).files().stream()
        .filter(file -> file.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.NOT_FOUND, "The run has no file \"" + Words.printable(name) + "\"."));
  }

  @Override
  public void copyTo(ScriptFile file, OutputStream out) throws IOException {
    if (!blobs.copyTo(file.id(), out)) {
      throw new TrainyardException(
          ErrorCode.NOT_FOUND, "The file " + file.name() + " is no longer stored.");
    }
  }

  private Run script(String runId) {
    Run run = journal.registry().find(runId).orElseThrow(() -> RunErrors.notFound(runId));
    if (!run.isScript()) {
      throw new TrainyardException(
          ErrorCode.ILLEGAL_TRANSITION, "Run " + runId + " is not that of a script.");
    }
    return run;
  }

  /** An imported run has not started here, so it takes no reports either. */
  private Run started(String runId) {
    Run run = script(runId);
    if (run.lastAttempt().map(Attempt::started).isEmpty()) {
      throw new TrainyardException(
          ErrorCode.ILLEGAL_TRANSITION, "Run " + runId + " has not started.");
    }
    return run;
  }
}
