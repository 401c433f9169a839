package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunQuery.Archived;
import io.trainyard.contract.run.RunQuery.Sort;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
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

/** Routes that submit, list and remove runs, and that show their logs. */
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
        .onExecutor(Route.TASK_CHECK, executor, this::check)
        .onExecutor(Route.NETWORK_PREVIEW, executor, this::preview)
        .onExecutor(
            Route.DATASET_DEFAULTS,
            executor,
            request -> runs.defaults(request.pathParameter("dataset")))
        .onExecutor(Route.RUNS, executor, this::listAsAsked)
        .onExecutor(Route.RUN, executor, request -> runs.find(run(request)))
        .onExecutor(Route.RUN_REMOVE, executor, this::remove)
        .onExecutor(Route.RUN_LOGS, executor, this::logs);
  }

  private RouteResponse submit(RouteRequest request) {
    ModelType model = model(request);
    TaskRequest settings = request.json(TaskRequest.class, TaskRequest.DEFAULTS);
    SubmitAnswer accepted =
        runs.as(request.admission().submitter()).submit(model, settings, request.idempotencyKey());
    return RouteResponse.accepted(accepted).withLocation(accepted.location());
  }

  private RouteResponse check(RouteRequest request) {
    runs.check(model(request), request.json(TaskRequest.class, TaskRequest.DEFAULTS));
    return RouteResponse.noContent();
  }

  /** Hyperparameters are checked while the body is read, and an editor shows their faults, too. */
  private NetworkPreview preview(RouteRequest request) {
    ModelType model = model(request);
    try {
      return runs.preview(model, request.json(TaskRequest.class, TaskRequest.DEFAULTS));
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.INVALID_HYPERPARAMETER) {
        throw e;
      }
      return NetworkPreview.refused(model, null, e.problem());
    }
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

  /** In a list, a script lacks its settings and most of its values. */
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
    RunList found =
        runs.list(
            new RunQuery(
                states.size() == 1 ? states.get(0) : null,
                request.enumParameter("model", ModelType.class).orElse(null),
                tags.isEmpty() ? null : tags.get(0),
                request.queryParameter("q").orElse(null),
                request.enumParameter("archived", Archived.class).orElse(Archived.FALSE),
                request.enumParameter("sort", Sort.class).orElse(Sort.NEWEST),
                several ? Integer.MAX_VALUE : limit,
                several ? 0 : offset,
                request.queryParameter("trials").filter(t -> !t.equals(ALL_TRIALS)).orElse(null),
                request.submittedBy()));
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

  private RouteResponse remove(RouteRequest request) {
    runs.remove(run(request));
    return RouteResponse.noContent();
  }

  private LogHistory logs(RouteRequest request) {
    return runs.logs(
        run(request), request.intParameter("limit", DEFAULT_LOG_LINES, 1, MAX_LOG_LINES));
  }

  private String run(RouteRequest request) {
    return runs.idOf(request.pathParameter("run"));
  }
}
