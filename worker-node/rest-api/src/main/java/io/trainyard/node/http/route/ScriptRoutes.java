package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMediaList;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.contract.team.Person;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.http.security.TeamGuard;
import io.trainyard.node.http.upload.RequestFolders;
import io.trainyard.node.service.Runs;
import io.trainyard.node.service.Scripts;
import io.vertx.ext.web.RoutingContext;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Routes for the runs of users' scripts. */
public record ScriptRoutes(Scripts scripts, Runs runs, RequestFolders folders) {
  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers
        .onExecutor(Route.SCRIPT_BEGIN, executors.scripts(), this::begin)
        .onExecutor(
            Route.SCRIPT_BATCHES,
            executors.scripts(),
            request -> scripts.report(sender(request), request.json(ScriptReport.class)))
        .onExecutor(
            Route.SCRIPT_TRAINING,
            executors.scripts(),
            request -> scripts.training(sender(request), request.json(ScriptTraining.class)))
        .onExecutor(
            Route.SCRIPT_END,
            executors.scripts(),
            request -> scripts.end(sender(request), request.json(ScriptEnd.class)))
        .onExecutor(
            Route.SCRIPT_ARCHIVE,
            executors.scripts(),
            request ->
                scripts.archive(request.pathParameter("archive"), request.admission().submitter()))
        .onExecutor(
            Route.SCRIPT_RANKS,
            executors.scripts(),
            request -> scripts.reportRanks(sender(request), request.json(RankReport.class)))
        .onEventLoop(Route.HUB, new HubRoute(scripts)::connect)
        .onExecutor(Route.RUN_RESUME, executors.scripts(), this::resume)
        .withoutContent(
            Route.SCRIPT_FILE_REMOVE,
            executors.scripts(),
            request -> scripts.removeFile(sender(request), name(request)))
        .onExecutor(Route.RUN_MEDIA, executors.histories(), request -> scripts.media(run(request)))
        .onExecutor(Route.RUN_MEDIA_STEP, executors.histories(), this::mediaOfStep)
        .onEventLoop(Route.SCRIPT_ARCHIVE_STORE, this::receiveArchive)
        .onEventLoop(Route.SCRIPT_FILE, this::send)
        .onEventLoop(Route.SCRIPT_FILE_STORE, this::receive);
  }

  private RouteResponse begin(RouteRequest request) {
    ScriptRequest script = request.json(ScriptRequest.class);
    String person = request.admission().submitter();
    String key = request.idempotencyKey();
    RunView run =
        request
            .queryParameter("run")
            .map(earlier -> scripts.beginAgain(runs.idOf(earlier), script, person, key))
            .orElseGet(() -> scripts.begin(script, person, key));
    return RouteResponse.accepted(run).withLocation(Route.RUN.with(run.runId()));
  }

  private RouteResponse resume(RouteRequest request) {
    return RouteResponse.accepted(
        scripts.resume(
            run(request),
            request.json(ResumeRequest.class, ResumeRequest.UNCHANGED),
            request.admission().submitter(),
            request.idempotencyKey()));
  }

  private ScriptMediaList mediaOfStep(RouteRequest request) {
    String name = request.queryParameter("name").orElse("");
    String step = request.queryParameter("step").orElse("");
    if (!ScriptLimits.isName(name)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "name", "name must be one of the names of the run's media.");
    }
    if (!step.matches("\\d{1,19}") || new BigInteger(step).bitLength() >= Long.SIZE) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "step", "step must be a whole number of at least 0.");
    }
    return scripts.media(run(request), name, Long.parseLong(step));
  }

  private void send(RoutingContext routing) {
    RouteRequest request = RouteRequest.of(Route.SCRIPT_FILE, routing, new byte[0]);
    ScriptFile file = scripts.file(run(request), attempt(request), name(request));
    ResponseOutputStream.sendFile(routing, folders, file.bytes(), out -> scripts.copyTo(file, out));
  }

  private void receive(RoutingContext routing) {
    RouteRequest request = RouteRequest.of(Route.SCRIPT_FILE_STORE, routing, new byte[0]);
    Scripts.Sender sender = sender(request);
    String name = name(request);
    Long time = request.queryParameter("modifiedAt").map(ScriptRoutes::time).orElse(null);
    folders.receiveFile(routing, content -> () -> scripts.storeFile(sender, name, content, time));
  }

  private static long time(String text) {
    if (!text.matches("\\d{1,15}")) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "modifiedAt", "modifiedAt must be milliseconds since 1970.");
    }
    return Long.parseLong(text);
  }

  private Scripts.Sender sender(RouteRequest request) {
    int place = request.intParameter("place", 0, 0, RankOptions.MAX_RANKS - 1);
    return new Scripts.Sender(
        run(request), attempt(request), place, request.admission().caller().computer());
  }

  static @Nullable Integer attempt(RouteRequest request) {
    return request.queryParameter("attempt").isEmpty()
        ? null
        : request.intParameter("attempt", 1, 1, Integer.MAX_VALUE);
  }

  private void receiveArchive(RoutingContext routing) {
    Person person = TeamGuard.admission(routing).caller().person();
    folders.receiveFile(routing, zip -> () -> scripts.storeArchive(zip, person));
  }

  private static String name(RouteRequest request) {
    String name = request.queryParameter("name").orElse("");
    ScriptFile.checkName(name);
    return name;
  }

  private String run(RouteRequest request) {
    return runs.idOf(request.pathParameter("run"));
  }
}
