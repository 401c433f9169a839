package io.trainyard.node.http.route;

import static io.trainyard.node.http.RouteResponse.accepted;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.service.Runs;

/** Routes that control runs, such as pause, steer and clone. */
public record RunControlRoutes(Runs runs) {

  public void addTo(RouteHandlers handlers, RequestExecutor executor) {
    handlers
        .onExecutor(Route.RUN_PAUSE, executor, request -> accepted(runs.pause(run(request))))
        .onExecutor(Route.RUN_RESUME, executor, request -> accepted(runs.resume(run(request))))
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
    return created(asCaller(request).retry(run(request), request.idempotencyKey()));
  }

  private RouteResponse continueRun(RouteRequest request) {
    ContinueRequest changes = request.json(ContinueRequest.class);
    return created(asCaller(request).continueRun(run(request), changes, request.idempotencyKey()));
  }

  private RouteResponse cloneRun(RouteRequest request) {
    CloneRequest changes = request.json(CloneRequest.class, CloneRequest.SAME);
    return created(asCaller(request).cloneRun(run(request), changes, request.idempotencyKey()));
  }

  /** A run that is derived from another's belongs to the caller. */
  private Runs asCaller(RouteRequest request) {
    return runs.as(request.admission().submitter());
  }

  private static RouteResponse created(RunView run) {
    return accepted(run).withLocation(Route.RUN.with(run.runId()));
  }

  private String run(RouteRequest request) {
    return runs.idOf(request.pathParameter("run"));
  }
}
