package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.script.RetryRequest;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.node.service.MetricSource;
import io.trainyard.node.service.Runs;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

record FakeRuns(FakeBackend backend) implements Runs {
  @Override
  public Runs as(@Nullable String person) {
    return this;
  }

  @Override
  public SubmitAnswer submit(@Nullable ModelType model, TaskRequest request, @Nullable String key) {
    request.toSpec(model == null ? ModelType.MLP : model);
    return backend.answer(
        "submit " + model + " " + Json.text(request) + " " + key,
        Route.SEND_TASK,
        SubmitAnswer.class);
  }

  @Override
  public NetworkPreview preview(@Nullable ModelType model, TaskRequest request) {
    backend.record("preview " + model + " " + Json.text(request));
    return new NetworkPreview(model, null, "relu", List.of(4), List.of(), 10, 8, 1, null);
  }

  @Override
  public void check(@Nullable ModelType model, TaskRequest request) {
    backend.record("check " + model + " " + Json.text(request));
  }

  @Override
  public DatasetDefaultsView defaults(String ref) {
    return backend.answer("defaults " + ref, Route.DATASET_DEFAULTS, DatasetDefaultsView.class);
  }

  @Override
  public RunList list(RunQuery query) {
    return backend.answer(describe(query), Route.RUNS, RunList.class);
  }

  private static String describe(RunQuery query) {
    String trials = query.trials() == null ? "" : " " + query.trials();
    String fields = query.fields().equals(RunQuery.Fields.NONE) ? "" : " " + query.fields();
    return Stream.of(
            "runs",
            query.state(),
            query.model(),
            query.tag(),
            query.text(),
            query.archived(),
            query.sort(),
            query.limit(),
            query.offset())
        .map(String::valueOf)
        .collect(Collectors.joining(" ", "", trials + fields));
  }

  @Override
  public String idOf(String reference) {
    return reference;
  }

  @Override
  public RunView find(String runId) {
    return backend.answer("run " + runId, Route.RUN, RunView.class);
  }

  @Override
  public RunView cancel(String runId) {
    return backend.answer("cancel " + runId, Route.RUN_CANCEL, RunView.class);
  }

  @Override
  public RunView stop(String runId) {
    return backend.answer("stop " + runId, Route.RUN_STOP, RunView.class);
  }

  @Override
  public RunView pause(String runId) {
    return backend.answer("pause " + runId, Route.RUN_PAUSE, RunView.class);
  }

  @Override
  public RunView resume(String runId) {
    return backend.answer("resume " + runId, Route.RUN_RESUME, RunView.class);
  }

  @Override
  public RunView steer(String runId, SteerRequest request) {
    return with("steer " + runId, request, Route.RUN_STEER);
  }

  @Override
  public RunView prioritize(String runId, PriorityRequest request) {
    return with("priority " + runId, request, Route.RUN_PRIORITY);
  }

  @Override
  public RunView annotate(String runId, AnnotateRequest request) {
    return with("annotate " + runId, request, Route.RUN_ANNOTATE);
  }

  @Override
  public RunView retry(String runId, RetryRequest changes, @Nullable String key) {
    return backend.answer("retry " + runId + " " + key, Route.RUN_RETRY, RunView.class);
  }

  @Override
  public RunView continueRun(String runId, ContinueRequest request, @Nullable String key) {
    return with("continue " + runId + " " + key, request, Route.RUN_CONTINUE);
  }

  @Override
  public NetworkPreview previewClone(String runId, CloneRequest changes) {
    return backend.answer(
        "preview clone " + runId + " " + Json.text(changes),
        Route.CLONE_PREVIEW,
        NetworkPreview.class);
  }

  @Override
  public RunView cloneRun(String runId, CloneRequest changes, @Nullable String key) {
    changes.over(TaskRequest.DEFAULTS).toSpec(changes.modelOr(ModelType.CNN));
    return with("clone " + runId + " " + key, changes, Route.RUN_CLONE);
  }

  private RunView with(String request, Object body, Route route) {
    return backend.answer(request + " " + Json.text(body), route, RunView.class);
  }

  @Override
  public void remove(String runId) {
    backend.record("remove run " + runId);
  }

  @Override
  public MetricSource metrics(String runId) {
    return metricSource("metrics " + runId);
  }

  @Override
  public MetricSource metrics(String runId, int points) {
    return metricSource("metrics " + runId + " " + points);
  }

  @Override
  public RunSeries series(String runId, int max) {
    return backend.answer("series " + runId, Route.RUN_SERIES, RunSeries.class);
  }

  private MetricSource metricSource(String request) {
    MetricSource other = backend.metrics;
    if (other != null) {
      return other;
    }
    MetricHistory history = backend.answer(request, Route.RUN_METRICS, MetricHistory.class);
    return new MetricSource(
        history.runId(), history.partition(), null, history.end(), history.metrics()::forEach);
  }

  @Override
  public RunNetwork network(String runId) {
    return backend.answer("network " + runId, Route.RUN_NETWORK, RunNetwork.class);
  }

  @Override
  public LogHistory logs(String runId, int limit) {
    return backend.answer("logs " + runId + " " + limit, Route.RUN_LOGS, LogHistory.class);
  }

  @Override
  public MetricSource metricsOfAttempt(String runId, int attempt) {
    return metrics(runId);
  }
}
