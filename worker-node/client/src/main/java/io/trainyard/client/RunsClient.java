package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.client.http.Timer;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.RetryRequest;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.telemetry.RunSeries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Requests about runs. Blocking; thread-safe; failures are TrainyardExceptions. */
public final class RunsClient {
  /** This is longer than the master's own time limit. */
  private static final Duration REPORT = Duration.ofSeconds(40);

  private static final Duration FILES_PAUSE = Duration.ofMillis(500);

  private final Calls calls;
  private final SubmissionRetry submissionRetry;

  RunsClient(Calls calls, Timer timer) {
    this.calls = calls;
    this.submissionRetry = new SubmissionRetry(calls, timer);
  }

  /** Submits a run. The client retries after connection failures but never creates a second run. */
  public SubmitAnswer submit(ModelType model, TaskRequest request) {
    return submit(model, request, UUID.randomUUID().toString());
  }

  /** Submits a run. The same idempotency key and request always give the same run. */
  public SubmitAnswer submit(ModelType model, TaskRequest request, String idempotencyKey) {
    return submitTask(lowerCase(model), request, idempotencyKey);
  }

  /** Submits a run whose model type and encoder the master chooses; see {@link RunView#choice}. */
  public SubmitAnswer submit(TaskRequest request) {
    return submit(request, UUID.randomUUID().toString());
  }

  /** Like {@link #submit(TaskRequest)}. The same key and request always give the same run. */
  public SubmitAnswer submit(TaskRequest request, String idempotencyKey) {
    return submitTask(ModelType.AUTO, request, idempotencyKey);
  }

  /** Throws what a submission would throw because of these settings, and submits nothing. */
  public void check(ModelType model, TaskRequest request) {
    calls.done(Call.of(Route.TASK_CHECK, model.name()).json(request).asRepeatable());
  }

  /**
   * Returns the network that a submission would train, and submits nothing. Settings that a
   * submission would refuse give a preview with a {@link NetworkPreview#problem}.
   *
   * @param model null to let the master choose it
   */
  public NetworkPreview preview(@Nullable ModelType model, TaskRequest request) {
    Call call = Call.of(Route.NETWORK_PREVIEW, model == null ? ModelType.AUTO : model.name());
    return calls.json(call.json(request).asRepeatable(), NetworkPreview.class);
  }

  /** Like {@link #preview}, for the run that {@link #vary} would create. */
  public NetworkPreview previewClone(String runId, CloneRequest changes) {
    return calls.json(
        Call.of(Route.CLONE_PREVIEW, runId).json(changes).asRepeatable(), NetworkPreview.class);
  }

  public RunList list(RunQuery query) {
    RunQuery.Fields fields = query.fields();
    Call call =
        Call.of(Route.RUNS)
            .query("state", query.state())
            .query("model", query.model())
            .query("tag", query.tag())
            .query("q", query.text())
            .query("archived", lowerCase(query.archived()))
            .query("sort", fields.sort() == null ? lowerCase(query.sort()) : fields.sort())
            .query("reverse", fields.reverse() ? "true" : null)
            .query("project", fields.project())
            .query("where", fields.where())
            .query("limit", query.limit())
            .query("offset", query.offset())
            .query("trials", query.trials())
            .query("submittedBy", query.submittedBy());
    return calls.json(call, RunList.class);
  }

  public RunView find(String runId) {
    return calls.json(Call.of(Route.RUN, runId), RunView.class);
  }

  /** Cancels a run; ILLEGAL_TRANSITION if it has ended. */
  public RunView cancel(String runId) {
    return view(Call.of(Route.RUN_CANCEL, runId));
  }

  /** Ends a training early and keeps its model; ILLEGAL_TRANSITION if it has not trained yet. */
  public RunView stop(String runId) {
    return view(Call.of(Route.RUN_STOP, runId));
  }

  /** Pauses a run and frees its slot; ILLEGAL_TRANSITION if it has ended or is paused. */
  public RunView pause(String runId) {
    return view(Call.of(Route.RUN_PAUSE, runId));
  }

  /** Resumes a paused run; ILLEGAL_TRANSITION if it is not paused. */
  public RunView resume(String runId) {
    return view(Call.of(Route.RUN_RESUME, runId));
  }

  /**
   * Starts a queued script that has ended again, with its files, as a further attempt of its run.
   * It waits for as long as the worker of the last attempt may still send files.
   *
   * @param waiting runs once if it has to wait
   */
  public RunView resume(String runId, ResumeRequest request, Runnable waiting) {
    for (boolean first = true; ; first = false) {
      try {
        return createRun(Call.of(Route.RUN_RESUME, runId).json(request));
      } catch (TrainyardException e) {
        CodedReason reason = e.problem().codedReason();
        if (reason == null || !reason.code().equals(ReasonCode.SCRIPT_FILES_ARRIVING.name())) {
          throw e;
        } else if (first) {
          waiting.run();
        }
        submissionRetry.pause(FILES_PAUSE, e);
      }
    }
  }

  /** Changes hyperparameters while the run trains; ILLEGAL_TRANSITION if it has ended. */
  public RunView steer(String runId, SteerRequest request) {
    return view(Call.of(Route.RUN_STEER, runId).json(request).asRepeatable());
  }

  /** Changes the run's priority in the queue; ILLEGAL_TRANSITION if it has ended. */
  public RunView prioritize(String runId, int priority) {
    PriorityRequest request = new PriorityRequest(priority);
    return view(Call.of(Route.RUN_PRIORITY, runId).json(request).asRepeatable());
  }

  /** Changes the name, tags, notes or archived flag of a run in any state. */
  public RunView annotate(String runId, AnnotateRequest request) {
    return view(Call.of(Route.RUN_ANNOTATE, runId).json(request).asRepeatable());
  }

  /**
   * Retries an ended run: creates a new run with the same settings. Like {@link #submit}, this
   * method and the next two create only one run, even if they send the request again.
   */
  public RunView retry(String runId) {
    return createRun(Call.of(Route.RUN_RETRY, runId));
  }

  /** Queues a script again as a new run, with a command that was changed from the masked one. */
  public RunView retry(String runId, List<String> command, String idempotencyKey) {
    Call call = Call.of(Route.RUN_RETRY, runId).json(new RetryRequest(command));
    return submissionRetry.send(call, idempotencyKey, RunView.class);
  }

  /** Continues an ended run: creates a new run from its model or checkpoint for more epochs. */
  public RunView proceed(String runId, ContinueRequest request) {
    return createRun(Call.of(Route.RUN_CONTINUE, runId).json(request));
  }

  /** Clones a run: creates a new run with its settings, except for the given changes. */
  public RunView vary(String runId, CloneRequest changes) {
    return createRun(Call.of(Route.RUN_CLONE, runId).json(changes));
  }

  /** Removes an ended run with its history and model. */
  public void remove(String runId) {
    calls.done(Call.of(Route.RUN_REMOVE, runId));
  }

  /**
   * All metrics of a run. A long run has more than fit into memory: use {@link #forEachMetric} for
   * them, or {@link #metrics(String, int)} for a chart.
   */
  public MetricHistory metrics(String runId) {
    return calls.json(Call.of(Route.RUN_METRICS, runId), MetricHistory.class);
  }

  /**
   * All epochs of a run, and a selection of its other metrics from which a chart looks the same. It
   * contains the first and the last metric, and the lowest and the highest loss and speed. Takes
   * about the same time for a run of any length.
   *
   * @param points maximum number of metrics that are not epochs, from 10 to 10,000
   */
  public MetricHistory metrics(String runId, int points) {
    return calls.json(
        Call.of(Route.RUN_METRICS, runId).query("points", points), MetricHistory.class);
  }

  /** Passes on all metrics of a run, in order, with one of them in memory at a time. */
  public void forEachMetric(String runId, Consumer<Metric> action) {
    calls.forEach(Call.of(Route.RUN_METRICS, runId), "metrics", Metric.class, action);
  }

  /** The same for one attempt, including the metrics that no longer count. */
  public void forEachMetric(String runId, int attempt, Consumer<Metric> action) {
    Call call = Call.of(Route.RUN_METRICS, runId).query("attempt", attempt);
    calls.forEach(call, "metrics", Metric.class, action);
  }

  /**
   * The layers of a run's network, their statistics so far, and what keeps it from learning. Takes
   * about the same time for a run of any length.
   */
  public RunNetwork network(String runId) {
    return calls.json(Call.of(Route.RUN_NETWORK, runId).within(REPORT), RunNetwork.class);
  }

  /**
   * What a run has changed since the run before it and whether that helped, and what its advice
   * would change.
   */
  public RunChanges changes(String runId) {
    return calls.json(Call.of(Route.RUN_CHANGES, runId).within(REPORT), RunChanges.class);
  }

  /** The last {@code limit} log lines, oldest first. */
  public LogHistory logs(String runId, int limit) {
    return calls.json(Call.of(Route.RUN_LOGS, runId).query("limit", limit), LogHistory.class);
  }

  /**
   * Saves the report of a run that has succeeded: one HTML file, which contains items of the data.
   * The target is created or replaced only if the download is complete.
   */
  public void downloadReport(String runId, Path target, boolean withIds) {
    Call call =
        Call.of(Route.RUN_REPORT, runId).query("withIds", withIds ? "true" : null).within(REPORT);
    new FileDownload(calls, call, (file, hash) -> {}, TransferProgress.NONE).saveTo(target);
  }

  /**
   * Returns each metric of a training or a script with at most so many points, from 10 to 1,000.
   */
  public RunSeries series(String runId, int max) {
    return calls.json(Call.of(Route.RUN_SERIES, runId).query("max", max), RunSeries.class);
  }

  private SubmitAnswer submitTask(String model, TaskRequest request, String key) {
    return submissionRetry.send(
        Call.of(Route.SEND_TASK, model).json(request), key, SubmitAnswer.class);
  }

  private RunView view(Call call) {
    return calls.json(call, RunView.class);
  }

  private RunView createRun(Call call) {
    return submissionRetry.send(call, UUID.randomUUID().toString(), RunView.class);
  }

  private static String lowerCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
