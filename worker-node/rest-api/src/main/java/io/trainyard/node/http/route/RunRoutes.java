package io.trainyard.node.http.route;

import static io.trainyard.node.http.RouteResponse.accepted;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunQuery.Archived;
import io.trainyard.contract.run.RunQuery.Sort;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.script.RetryRequest;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.ResponseOptions;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.node.service.Runs;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Routes that submit, list, control and remove runs, and that show their logs. */
public record RunRoutes(Runs runs) {
  private static final int OK = 200;
  private static final String ALL_TRIALS = "all";
  private static final int DEFAULT_RUNS = 50;
  private static final int MAX_RUNS = 500;
  private static final int DEFAULT_LOG_LINES = 500;
  private static final int MAX_LOG_LINES = 10_000;

  public void addTo(RouteHandlers handlers, RequestExecutor executor) {
    handlers
        .onExecutor(Route.SEND_TASK, executor, this::submit)
        .withoutContent(
            Route.TASK_CHECK, executor, request -> runs.check(model(request), settings(request)))
        .onExecutor(Route.NETWORK_PREVIEW, executor, this::preview)
        .onExecutor(
            Route.DATASET_DEFAULTS,
            executor,
            request -> runs.defaults(request.pathParameter("dataset")))
        .onExecutor(Route.RUNS, executor, this::listAsAsked)
        .onExecutor(Route.RUN, executor, request -> runs.find(run(request)))
        .withoutContent(Route.RUN_REMOVE, executor, request -> runs.remove(run(request)))
        .onExecutor(Route.RUN_LOGS, executor, this::logs)
        .onExecutor(Route.RUN_PAUSE, executor, request -> accepted(runs.pause(run(request))))
        .onExecutor(Route.RUN_CANCEL, executor, request -> accepted(runs.cancel(run(request))))
        .onExecutor(Route.RUN_STOP, executor, request -> accepted(runs.stop(run(request))))
        .onExecutor(Route.RUN_STEER, executor, this::steer)
        .onExecutor(Route.RUN_PRIORITY, executor, this::prioritize)
        .onExecutor(Route.RUN_ANNOTATE, executor, this::annotate)
        .onExecutor(Route.RUN_RETRY, executor, this::retry)
        .onExecutor(Route.RUN_CONTINUE, executor, this::continueRun)
        .onExecutor(Route.RUN_CLONE, executor, this::cloneRun)
        .onExecutor(
            Route.CLONE_PREVIEW,
            executor,
            request ->
                runs.previewClone(
                    run(request), request.json(CloneRequest.class, CloneRequest.SAME)));
  }

  private RouteResponse submit(RouteRequest request) {
    SubmitAnswer answer =
        asCaller(request).submit(model(request), settings(request), request.idempotencyKey());
    return accepted(answer).withLocation(answer.location());
  }

  /** Hyperparameters are checked while the body is read, and an editor shows their faults, too. */
  private NetworkPreview preview(RouteRequest request) {
    ModelType model = model(request);
    try {
      return runs.preview(model, settings(request));
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.INVALID_HYPERPARAMETER) {
        throw e;
      }
      return NetworkPreview.refused(model, null, e.problem());
    }
  }

  private static TaskRequest settings(RouteRequest request) {
    return request.json(TaskRequest.class, TaskRequest.DEFAULTS);
  }

  private static @Nullable ModelType model(RouteRequest request) {
    return ModelType.parseUnlessAuto(request.pathParameter("task_type")).orElse(null);
  }

  private RouteResponse listAsAsked(RouteRequest request) {
    RunList found = list(request);
    if (!request.options().csv()) {
      return RouteResponse.ok(found);
    }
    RouteResponse.Text csv =
        new RouteResponse.Text(
            ResponseOptions.CSV_TYPE,
            RunsCsv.of(found.runs().stream().map(this::complete).toList()));
    return new RouteResponse(OK, csv, Map.of("X-Total-Count", String.valueOf(found.total())));
  }

  /** In a list, a script lacks most of its last values. */
  private RunView complete(RunView listed) {
    return listed.script() == null
        ? listed
        : NotFound.asEmpty(ErrorCode.RUN_NOT_FOUND, () -> runs.find(listed.runId())).orElse(listed);
  }

  private RunList list(RouteRequest request) {
    List<RunState> states = request.enumParameters("state", RunState.class);
    List<String> tags = request.queryParameters("tag");
    int limit = request.intParameter("limit", DEFAULT_RUNS, 1, MAX_RUNS);
    int offset = request.intParameter("offset", 0, 0, Integer.MAX_VALUE);
    // A query has only one state and tag. With more, this method filters and cuts the page itself.
    boolean several = states.size() > 1 || tags.size() > 1;
    var fields =
        new RunQuery.Fields(
            request.queryParameter("sort").orElse(null),
            request.booleanParameter("reverse"),
            request.queryParameter("project").orElse(null),
            request.queryParameters("where"));
    RunList found =
        runs.list(
            new RunQuery(
                    states.size() == 1 ? states.get(0) : null,
                    request.enumParameter("model", ModelType.class).orElse(null),
                    tags.isEmpty() ? null : tags.get(0),
                    request.queryParameter("q").orElse(null),
                    request.enumParameter("archived", Archived.class).orElse(Archived.FALSE),
                    Sort.NEWEST,
                    several ? Integer.MAX_VALUE : limit,
                    several ? 0 : offset,
                    request
                        .queryParameter("trials")
                        .filter(t -> !t.equals(ALL_TRIALS))
                        .orElse(null),
                    request.submittedBy(),
                    RunQuery.Fields.NONE)
                .withFields(fields));
    if (!several) {
      return found;
    }
    List<RunView> matches =
        found.runs().stream()
            .filter(run -> states.isEmpty() || states.contains(run.state()))
            .filter(run -> run.tags().containsAll(tags))
            .toList();
    return new RunList(matches.stream().skip(offset).limit(limit).toList(), matches.size());
  }

  private LogHistory logs(RouteRequest request) {
    return runs.logs(
        run(request), request.intParameter("limit", DEFAULT_LOG_LINES, 1, MAX_LOG_LINES));
  }

  private String run(RouteRequest request) {
    return runs.idOf(request.pathParameter("run"));
  }

  private RouteResponse steer(RouteRequest request) {
    return accepted(runs.steer(run(request), request.json(SteerRequest.class)));
  }

  private RunView prioritize(RouteRequest request) {
    return runs.prioritize(run(request), request.json(PriorityRequest.class));
  }

  private RunView annotate(RouteRequest request) {
    return runs.annotate(run(request), request.json(AnnotateRequest.class));
  }

  private RouteResponse retry(RouteRequest request) {
    RetryRequest changes = request.json(RetryRequest.class, RetryRequest.UNCHANGED);
    return created(asCaller(request).retry(run(request), changes, request.idempotencyKey()));
  }

  private RouteResponse continueRun(RouteRequest request) {
    ContinueRequest changes = request.json(ContinueRequest.class);
    return created(asCaller(request).continueRun(run(request), changes, request.idempotencyKey()));
  }

  private RouteResponse cloneRun(RouteRequest request) {
    CloneRequest changes = request.json(CloneRequest.class, CloneRequest.SAME);
    return created(asCaller(request).cloneRun(run(request), changes, request.idempotencyKey()));
  }

  /** A new run belongs to the caller, even if it is derived from another person's run. */
  private Runs asCaller(RouteRequest request) {
    return runs.as(request.admission().submitter());
  }

  private static RouteResponse created(RunView run) {
    return accepted(run).withLocation(Route.RUN.with(run.runId()));
  }
}
