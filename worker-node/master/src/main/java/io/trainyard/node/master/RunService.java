package io.trainyard.node.master;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.internal.series.TrainingSeries;
import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.script.RetryRequest;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.node.history.RunFieldSearch;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.lookup.RunResolver;
import io.trainyard.node.lookup.SearchLookup;
import io.trainyard.node.master.assignment.WaitReasons;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunViews;
import io.trainyard.node.run.RunViews.Detail;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.script.ScriptTracker;
import io.trainyard.node.service.MetricSource;
import io.trainyard.node.service.Runs;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows runs and appends users' requests. Blocking; safe for use by any thread. */
public record RunService(
    Journal journal,
    SubmissionService submissions,
    WorkerRegistry workers,
    WaitReasons waitReasons,
    History history,
    ModelService models,
    NetworkFinder networks,
    ScriptTracker scripts,
    RunFieldSearch fields)
    implements Runs {
  private static final Logger LOG = LoggerFactory.getLogger(RunService.class);

  /** How many log lines are returned with a run that failed in all of its attempts. */
  private static final int MAX_LAST_LINES = 200;

  /** The stored metrics and log lines of runs, which outlive Kafka's retention. */
  public interface History {
    MetricSource metrics(Run run);

    MetricSource metricsOfAttempt(Run run, int attempt);

    MetricSource metrics(Run run, int points);

    /** The points with statistics of the layers or with findings, oldest first. */
    List<Metric.Iteration> reports(Run run);

    LogHistory logs(Run run, int limit);

    /** The last lines of an attempt, oldest first. */
    List<LogLine> lastLines(Run run, int attempt, int limit);

    void remove(String runId);
  }

  @Override
  public Runs as(@Nullable String person) {
    return new RunService(
        journal,
        submissions.as(person),
        workers,
        waitReasons,
        history,
        models,
        networks,
        scripts,
        fields);
  }

  @Override
  public SubmitAnswer submit(
      @Nullable ModelType model, TaskRequest request, @Nullable String idempotencyKey) {
    return submissions.submit(model, request, idempotencyKey);
  }

  @Override
  public NetworkPreview preview(@Nullable ModelType model, TaskRequest request) {
    return submissions.preview(model, request);
  }

  @Override
  public void check(@Nullable ModelType model, TaskRequest request) {
    submissions.check(model, request);
  }

  @Override
  public DatasetDefaultsView defaults(String dataset) {
    return submissions.defaults(dataset);
  }

  @Override
  public RunList list(RunQuery query) {
    RunRegistry registry = journal.registry();
    List<Run> matches =
        RunSearch.search(
            registry
                .newestFirst()
                .filter(SearchLookup.filter(registry, query.trials()))
                .map(scripts::withProgress),
            query);
    RunQuery.Fields wanted = query.fields();
    if (wanted.sort() != null || wanted.project() != null || !wanted.where().isEmpty()) {
      // Why a run waits is slow to find out, and a summary is a copy. No field needs either.
      Stream<RunView> plain =
          matches.stream().map(run -> RunViews.of(run, null, null, null, Detail.FULL));
      matches =
          fields.search(plain, wanted).stream()
              .map(run -> requireRun(registry, run.runId()))
              .toList();
    }
    List<RunView> page =
        matches.stream()
            .skip(query.offset())
            .limit(query.limit())
            .map(run -> view(run, registry, Detail.SUMMARY))
            .toList();
    return new RunList(page, matches.size());
  }

  @Override
  public String idOf(String reference) {
    return RunResolver.ofAllRuns(journal.registry()).find(reference).map(Run::id).orElse(reference);
  }

  @Override
  public RunView find(String runId) {
    RunRegistry registry = journal.registry();
    Run run = requireRun(registry, runId);
    return run.phase() instanceof RunPhase.Failed failed
        ? fields.complete(
            RunViews.of(
                scripts.withProgress(run),
                null,
                null,
                withLastLogLines(run, failed.error()),
                Detail.FULL))
        : view(run, registry);
  }

  /** The protocol does not know why the attempts were lost. The last log lines may tell. */
  private RunError withLastLogLines(Run run, RunError error) {
    if (!error.code().equals(EndReasons.POISON)) {
      return error;
    }
    try {
      return error.saying(history.lastLines(run, run.attemptNumber(), MAX_LAST_LINES));
    } catch (TrainyardException e) {
      LOG.atWarn()
          .addKeyValue("runId", run.id())
          .setCause(e)
          .log("The run's log cannot be read at the moment");
      return error;
    }
  }

  @Override
  public RunView cancel(String runId) {
    return append(new CancelRequested(runId, null, null));
  }

  @Override
  public RunView stop(String runId) {
    RunRegistry registry = journal.registry();
    Run run = requireRun(registry, runId);
    long reached = TrainingSentences.reachedIteration(view(run, registry, Detail.SUMMARY));
    if (reached == 0 && !run.hasEnded() && !run.isScript()) {
      throw RunErrors.of(
          ErrorCode.ILLEGAL_TRANSITION,
          "The run has not trained yet, so there is no model to keep. Wait, or cancel it.",
          runId);
    }
    return append(new SteerRequested(runId, SteerKey.STOP, (double) reached));
  }

  @Override
  public RunView pause(String runId) {
    return append(new PauseRequested(runId, null));
  }

  @Override
  public RunView resume(String runId) {
    return append(new ResumeRequested(runId, null));
  }

  @Override
  public RunView steer(String runId, SteerRequest request) {
    RunRegistry registry = journal.registry();
    registry
        .find(runId)
        .filter(run -> !run.hasEnded() && !run.isScript() && !isRepeated(request, run))
        .ifPresent(run ->
            request.requireEpochs(view(run, registry, Detail.SUMMARY).training().begunEpochs()));
    RunRegistry steered = registry;
    for (var change : request.values().entrySet()) {
      steered = requests().append(new SteerRequested(runId, change.getKey(), change.getValue()));
    }
    return view(steered, runId);
  }

  /** The first request took effect, so its repetition must succeed even if an epoch began since. */
  private static boolean isRepeated(SteerRequest request, Run run) {
    Double epochs = request.values().get(SteerKey.EPOCHS);
    return run.steering()
        .latest(SteerKey.EPOCHS)
        .filter(latest -> Objects.equals(latest.value(), epochs))
        .isPresent();
  }

  @Override
  public RunView prioritize(String runId, PriorityRequest request) {
    return append(new PriorityChanged(runId, request.priority()));
  }

  @Override
  public RunView annotate(String runId, AnnotateRequest request) {
    return append(
        new Annotated(
            runId,
            request.name(),
            request.tags(),
            request.notes(),
            request.archived(),
            null,
            null,
            request.project()));
  }

  @Override
  public RunView retry(String runId, RetryRequest changes, @Nullable String idempotencyKey) {
    return inProjectOf(runId, submissions.retry(runId, changes.command(), idempotencyKey));
  }

  @Override
  public RunView continueRun(
      String runId, ContinueRequest request, @Nullable String idempotencyKey) {
    return inProjectOf(runId, submissions.continueRun(runId, request, idempotencyKey));
  }

  @Override
  public NetworkPreview previewClone(String runId, CloneRequest changes) {
    return submissions.previewClone(runId, changes);
  }

  @Override
  public RunView cloneRun(String runId, CloneRequest changes, @Nullable String idempotencyKey) {
    return inProjectOf(runId, submissions.cloneRun(runId, changes, idempotencyKey));
  }

  /** A derived run joins the project to which its parent was moved. */
  private RunView inProjectOf(String parentId, Run child) {
    RunRegistry registry = journal.registry();
    return registry
        .find(parentId)
        .map(parent -> parent.annotations().project())
        .filter(project -> child.annotations().project() == null)
        .map(project -> annotate(child.id(), new AnnotateRequest(null, null, null, null, project)))
        .orElseGet(() -> view(child, registry));
  }

  @Override
  public void remove(String runId) {
    if (journal.registry().removed().contains(runId)) {
      // The call is repeated if the history could not be removed the first time.
      history.remove(runId);
      return;
    }
    Run run = requireRun(journal.registry(), runId);
    if (run.hasModel()) {
      models.removeModelOf(run);
    }
    requests().append(new Removed(runId));
    history.remove(runId);
  }

  @Override
  public MetricSource metrics(String runId) {
    return history.metrics(requireRun(journal.registry(), runId));
  }

  @Override
  public MetricSource metricsOfAttempt(String runId, int attempt) {
    return history.metricsOfAttempt(requireRun(journal.registry(), runId), attempt);
  }

  @Override
  public MetricSource metrics(String runId, int points) {
    return history.metrics(requireRun(journal.registry(), runId), points);
  }

  @Override
  public RunSeries series(String runId, int max) {
    Run run = requireRun(journal.registry(), runId);
    if (run.isScript()) {
      return scripts.series(run, max);
    }
    TrainingSeries curves = new TrainingSeries();
    history.metrics(run, max).forEach(curves::add);
    return curves.series(max);
  }

  @Override
  public RunNetwork network(String runId) throws IOException {
    Run run = requireRun(journal.registry(), runId);
    List<Metric.Iteration> reports = history.reports(run);
    return run.isScript() ? scripts.network(run, reports) : networks.find(run, reports);
  }

  @Override
  public LogHistory logs(String runId, int limit) {
    return history.logs(requireRun(journal.registry(), runId), limit);
  }

  private RunView view(Run run, RunRegistry registry) {
    return view(run, registry, Detail.FULL);
  }

  private RunView view(Run run, RunRegistry registry, Detail detail) {
    // After the loss of a worker, its last heartbeat is still known.
    RunProgress progress =
        run.worker() == null || run.isScript()
            ? null
            : workers.progress(run.id(), run.attemptNumber()).orElse(null);
    return fields.complete(
        RunViews.of(
            scripts.withProgress(run), progress, explanation(run, registry), run.error(), detail));
  }

  public StateExplanation explanation(Run run, RunRegistry registry) {
    return run.phase() instanceof RunPhase.Queued
        ? waitReasons.explain(run, registry)
        : scripts.lostContact(run).orElseGet(() -> StateExplanation.of(run));
  }

  private RunView view(RunRegistry registry, String runId) {
    return view(requireRun(registry, runId), registry);
  }

  private RunView append(RunEvent event) {
    return view(requests().append(event), event.runId());
  }

  private static Run requireRun(RunRegistry registry, String runId) {
    return registry.find(runId).orElseThrow(() -> RunErrors.notFound(runId));
  }

  private RunRequestAppender requests() {
    return new RunRequestAppender(journal);
  }
}
