package io.trainyard.node.script;

import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ResumeRequest;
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
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.team.Person;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.master.SubmissionService;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.ScriptRules;
import io.trainyard.node.service.RankHub;
import io.trainyard.node.service.Runs;
import io.trainyard.node.service.Scripts;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredMedia;
import io.trainyard.system.script.TrainingIds;
import java.io.IOException;
import java.io.OutputStream;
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
    ScriptArchives archives,
    ScriptResumes resumes,
    RankGroups groups)
    implements Scripts {
  @Override
  public RunView begin(ScriptRequest request, @Nullable String person, @Nullable String key) {
    // Only a worker needs secrets, to run a queued script.
    ScriptRequest stored =
        request.script().job() == null ? request.masked() : groups.fitted(request);
    return start(submissions.as(person).submit(archives.checked(stored, person), key), request);
  }

  @Override
  public RunView beginAgain(
      String runId, ScriptRequest request, @Nullable String person, @Nullable String key) {
    resumes.track(script(runId), request.script(), person, key);
    return start(script(runId), request);
  }

  @Override
  public RunView resume(
      String runId, ResumeRequest request, @Nullable String person, @Nullable String key) {
    boolean isScript = journal.registry().find(runId).filter(Run::isScript).isPresent();
    if (!isScript && request.equals(ResumeRequest.UNCHANGED)) {
      return runs.resume(runId);
    } else if (groups.expectsFiles(script(runId))) {
      throw ScriptResumes.filesArriving(script(runId));
    }
    resumes.queue(script(runId), request, person, key);
    return runs.find(runId);
  }

  private RunView start(Run run, ScriptRequest request) {
    if (run.phase() instanceof RunPhase.Tracked
        && run.lastAttempt().orElseThrow().started() == null) {
      tracker.append(telemetry.start(run.id()));
    }
    tracker.inbox(run).hideSecretsOf(request.script().command());
    return runs.find(run.id());
  }

  @Override
  public RunView training(Sender sender, ScriptTraining training) {
    String runId = sender.runId();
    // The runs of a command report at the same time, and each changes the tags of the first.
    synchronized (tracker.inbox(started(sender))) {
      Run first = started(sender);
      GroupLabels labels = new GroupLabels(first);
      Run run = first;
      if (training.number() > 1) {
        String person = first.spec().submittedBy();
        String key =
            TrainingIds.key(ScriptRules.commandOf(first, first.attemptNumber()), training.number());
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
  public ScriptReceipt report(Sender sender, ScriptReport report) {
    String runId = sender.runId();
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
    ScriptInbox inbox = tracker.inbox(started(sender));
    ScriptReceipt receipt;
    synchronized (inbox) {
      Run run = started(sender);
      // A run names one folder with unsent files, and that of its first worker matters most.
      boolean names = sender.place() == 0 || Objects.requireNonNull(run.script()).unsent() == null;
      if (report.unsent() != null && names) {
        tracker.append(new ScriptEvent.ScriptUpdated(runId, null, null, null, report.unsent()));
      }
      receipt =
          run.ranks().isPresent()
              ? groups.receive(run, sender.place(), report.batches())
              : inbox.receive(run, report.batches());
    }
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
  public RankReport.Answer reportRanks(Sender sender, RankReport report) {
    return groups.report(started(sender), sender.place(), report);
  }

  @Override
  public RankHub hubOf(String ticket, int rank) {
    return groups.hubOf(ticket, rank);
  }

  @Override
  public RunView end(Sender sender, ScriptEnd end) {
    if (started(sender).ranks().isPresent()) {
      groups.of(started(sender)).ended(sender.place(), end);
      groups.check(sender.runId());
      return runs.find(sender.runId());
    }
    ScriptInbox inbox = tracker.inbox(started(sender));
    synchronized (inbox) {
      Run run = started(sender);
      inbox.conclude(run);
      inbox.noteEnd();
      if (!run.hasEnded()) {
        tracker.append(new ScriptEvent.ScriptEnded(run.id(), end, null));
      }
    }
    return runs.find(sender.runId());
  }

  @Override
  public ScriptFile storeFile(Sender sender, String name, Path content, @Nullable Long modifiedAt)
      throws IOException {
    return files().store(sender, name, content, modifiedAt);
  }

  @Override
  public void removeFile(Sender sender, String name) {
    files().remove(sender, name);
  }

  private KeptFiles files() {
    return new KeptFiles(tracker, blobs, archives, this::started);
  }

  @Override
  public ScriptFile file(String runId, @Nullable Integer attempt, String name) {
    ScriptView script = Objects.requireNonNull(script(runId).script());
    return (attempt == null ? script.files() : script.earlier(attempt).files())
        .stream()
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
  private Run started(Sender sender) {
    String runId = sender.runId();
    Run run = script(runId);
    Integer attempt = sender.attempt();
    if (!ScriptResumes.mayReport(run, attempt)) {
      throw new TrainyardException(
          ErrorCode.ILLEGAL_TRANSITION,
          "Run " + runId + " has been resumed, and takes nothing more from other attempts.");
    } else if (run.lastAttempt().map(Attempt::started).isEmpty()) {
      throw new TrainyardException(
          ErrorCode.ILLEGAL_TRANSITION, "Run " + runId + " has not started.");
    }
    RankGroups.checkPlace(run, sender);
    return run;
  }
}
