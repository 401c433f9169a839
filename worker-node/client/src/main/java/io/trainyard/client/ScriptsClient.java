package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.client.http.Timer;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.RunMedia;
import io.trainyard.contract.script.ScriptArchive;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptMediaList;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptTraining;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Requests about the runs of users' scripts. Blocking; thread-safe; failures are
 * TrainyardExceptions.
 */
public final class ScriptsClient {
  private static final Duration UPLOADING = Duration.ofHours(6);

  private final Calls calls;
  private final SubmissionRetry submissionRetry;
  private final @Nullable Integer attempt;
  private final @Nullable Integer place;

  ScriptsClient(Calls calls, Timer timer) {
    this(calls, new SubmissionRetry(calls, timer), null, null);
  }

  private ScriptsClient(
      Calls calls,
      SubmissionRetry submissionRetry,
      @Nullable Integer attempt,
      @Nullable Integer place) {
    this.calls = calls;
    this.submissionRetry = submissionRetry;
    this.attempt = attempt;
    this.place = place;
  }

  /**
   * Returns a client that reports for this attempt of a resumed run, or downloads the files that
   * this earlier attempt has left. Null stands for a run that was not resumed, or its current
   * files.
   */
  public ScriptsClient ofAttempt(@Nullable Integer number) {
    return new ScriptsClient(calls, submissionRetry, number, place);
  }

  /** Returns a client that reports for this worker of a script with ranks. The first is 0. */
  public ScriptsClient ofPlace(int number) {
    return new ScriptsClient(calls, submissionRetry, attempt, number == 0 ? null : number);
  }

  private Call call(Route route, String runId) {
    return Call.of(route, runId).query("attempt", attempt).query("place", place);
  }

  /** The same key and request always give the same run. */
  public RunView begin(ScriptRequest request, String idempotencyKey) {
    return begin(request, null, idempotencyKey);
  }

  /** The same, but as a further attempt of the run {@code resume}, unless that is null. */
  public RunView begin(ScriptRequest request, @Nullable String resume, String idempotencyKey) {
    Call call = Call.of(Route.SCRIPT_BEGIN).query("run", resume).json(request);
    return submissionRetry.send(call, idempotencyKey, RunView.class);
  }

  public ScriptReceipt report(String runId, ScriptReport report) {
    Call call = call(Route.SCRIPT_BATCHES, runId).bytes("application/json", Json.compact(report));
    return calls.json(call.asRepeatable(), ScriptReceipt.class);
  }

  /** Returns the run of a training of the command whose own run this is. It begins if necessary. */
  public RunView training(String runId, ScriptTraining training) {
    return calls.json(
        call(Route.SCRIPT_TRAINING, runId).json(training).asRepeatable(), RunView.class);
  }

  public RankReport.Answer reportRanks(String runId, RankReport report) {
    Call call = call(Route.SCRIPT_RANKS, runId).json(report).asRepeatable();
    return calls.json(call, RankReport.Answer.class);
  }

  public RunView end(String runId, ScriptEnd end) {
    return calls.json(call(Route.SCRIPT_END, runId).json(end).asRepeatable(), RunView.class);
  }

  /** Lists the pictures, texts and histograms of a run. */
  public RunMedia media(String runId) {
    return calls.json(Call.of(Route.RUN_MEDIA, runId), RunMedia.class);
  }

  /** Returns no items if the run has none of this name and step. */
  public ScriptMediaList media(String runId, String name, long step) {
    Call call = Call.of(Route.RUN_MEDIA_STEP, runId).query("name", name).query("step", step);
    return calls.json(call, ScriptMediaList.class);
  }

  public ScriptFile storeFile(String runId, String name, Path file, TransferProgress progress) {
    Call call =
        call(Route.SCRIPT_FILE_STORE, runId)
            .query("name", name)
            .query("modifiedAt", Math.max(0, file.toFile().lastModified()));
    return upload(call, file, progress, ScriptFile.class);
  }

  /** Succeeds also if the run has no such file. */
  public void removeFile(String runId, String name) {
    calls.done(call(Route.SCRIPT_FILE_REMOVE, runId).query("name", name).asRepeatable());
  }

  private <T> T upload(Call call, Path file, TransferProgress progress, Class<T> answer) {

    return calls.json(call.file(file, progress).asRepeatable().within(UPLOADING), answer);
  }

  /** Stores the zip file with a folder or with data, unless the caller has sent it before. */
  public ScriptArchive storeArchive(String sha256, Path zip, TransferProgress progress) {
    return findArchive(sha256)
        .orElseGet(
            () -> upload(Call.of(Route.SCRIPT_ARCHIVE_STORE), zip, progress, ScriptArchive.class));
  }

  /** Returns empty unless the caller has sent a zip file with this hash, and it is still stored. */
  public Optional<ScriptArchive> findArchive(String sha256) {
    try {
      return Optional.of(calls.json(Call.of(Route.SCRIPT_ARCHIVE, sha256), ScriptArchive.class));
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the start of a file of a run, as it is now. The rest is not transferred. */
  public byte[] firstBytes(String runId, String name, int most) throws IOException {
    try (Response answer = calls.open(Call.of(Route.SCRIPT_FILE, runId).query("name", name))) {
      return answer.body().byteStream().readNBytes(most);
    }
  }

  /** Saves a file of a run. The target is created or replaced only if the hash is right. */
  public void download(String runId, ScriptFile file, Path target, TransferProgress progress) {
    Call call = call(Route.SCRIPT_FILE, runId).query("name", file.name());
    String mismatch = "The run has replaced " + file.name() + " meanwhile";
    new FileDownload(calls, call, FileDownload.Check.hashIs(file.id(), mismatch), progress)
        .saveTo(target);
  }
}
