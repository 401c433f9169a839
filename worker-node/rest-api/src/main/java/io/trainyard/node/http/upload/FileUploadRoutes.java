package io.trainyard.node.http.upload;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RequestBodyReader;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RequestJsonReader;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.http.security.TeamGuard;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.node.service.Uploads;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerFileUpload;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The routes for new datasets and versions, uploads that are not published yet, and imports.
 * Received files are saved to disk, processed, and deleted in any case.
 */
public record FileUploadRoutes(
    Datasets datasets, Uploads uploads, ClusterImportExport transfers, RequestFolders folders) {
  private static final String CHANGES = "changes";
  private static final int MAX_CHANGES_MEGABYTES = 16;

  public void addTo(RouteHandlers handlers, RequestExecutor calls) {
    handlers
        .onEventLoop(Route.DATASET_VERSION_ADD, this::addVersion)
        .onEventLoop(Route.DATASET_ADD, this::add)
        .onEventLoop(Route.IMPORT, this::importFile)
        .onEventLoop(Route.UPLOAD_STAGE, this::stage)
        .onExecutor(
            Route.UPLOADS,
            calls,
            request ->
                new UploadList(
                    request.submitted(uploads.list().uploads(), StagedUpload::submittedBy)))
        .onExecutor(Route.UPLOAD, calls, request -> uploads.find(request.pathParameter("upload")))
        .onExecutor(Route.UPLOAD_CHANGE, folders.executor(), this::change)
        .onExecutor(Route.UPLOAD_PUBLISH, folders.executor(), this::publish)
        .withoutContent(
            Route.UPLOAD_DISCARD,
            calls,
            request -> uploads.discard(request.pathParameter("upload")));
  }

  private StagedUpload change(RouteRequest request) {
    return uploads.change(request.pathParameter("upload"), request.json(UploadChange.class));
  }

  private RouteResponse publish(RouteRequest request) {
    PublishRequest options = request.json(PublishRequest.class, PublishRequest.STRICT);
    return RouteResponse.stored(uploads.publish(request.pathParameter("upload"), options));
  }

  /** Processes the received fields and files. Blocking. */
  private interface Receiver {
    RouteResponse handle(UploadForm form) throws IOException;
  }

  private void add(RoutingContext routing) {
    String submitter = TeamGuard.admission(routing).submitter();
    receiveMultipart(
        Route.DATASET_ADD,
        routing,
        form -> RouteResponse.stored(datasets.add(form.dataset(/* ask= */ false, submitter))));
  }

  private void stage(RoutingContext routing) {
    boolean ask = "ask".equals(routing.request().getHeader("Prefer"));
    String submitter = TeamGuard.admission(routing).submitter();
    receiveMultipart(
        Route.UPLOAD_STAGE,
        routing,
        form -> {
          StagedUpload staged = uploads.stage(form.dataset(ask, submitter));
          return RouteResponse.created(staged).withLocation(Route.UPLOAD.with(staged.id()));
        });
  }

  private void importFile(RoutingContext routing) {
    receiveMultipart(
        Route.IMPORT, routing, form -> RouteResponse.ok(transfers.importFrom(form.export())));
  }

  private void receiveMultipart(Route route, RoutingContext routing, Receiver receiver) {
    HttpServerRequest request = routing.request();
    QueryParameterCheck.check(route, routing.queryParams());
    if (!RequestBodyReader.isForm(request)) {
      throw new TrainyardException(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE, "Send the files as multipart/form-data (curl -F).");
    }
    request.setExpectMultipart(true);
    folders.answer(
        routing,
        folder -> {
          UploadForm form = new UploadForm(request, folder);
          return folders
              .bodyWriter(routing)
              .writeParts(form)
              .compose(received -> folders.execute(routing, () -> receiver.handle(form)));
        });
  }

  /** Receives the changes to a dataset, as JSON or as a form with files. */
  private void addVersion(RoutingContext routing) {
    QueryParameterCheck.check(Route.DATASET_VERSION_ADD, routing.queryParams());
    boolean form = RequestBodyReader.isForm(routing.request());
    if (!form && !RequestBodyReader.isJson(routing.request())) {
      throw new TrainyardException(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE,
          "Send the changes as application/json, or with files as multipart/form-data.");
    }
    routing.request().setExpectMultipart(form);
    folders.answer(routing, folder -> receiveVersion(routing, form, folder));
  }

  private Future<RouteResponse> receiveVersion(RoutingContext routing, boolean form, Path folder) {
    List<UploadedFile> files = new ArrayList<>();
    Path json = folder.resolve(CHANGES);
    Set<String> seen = new HashSet<>();
    BodyFileWriter body = folders.bodyWriter(routing);
    return (form
            ? body.writeParts(part ->
                part.name().equals(CHANGES) && seen.add(CHANGES)
                    ? json
                    : versionFile(part, files, folder))
            : body.writeBody(json))
        .compose(received ->
            folders.execute(
                routing,
                () -> {
                  VersionAnswer answer =
                      datasets.addVersion(
                          routing.pathParam("dataset"),
                          changes(routing, form, json),
                          files,
                          folder);
                  return RouteResponse.created(answer)
                      .withLocation(Route.DATASET.with(answer.dataset().id()));
                }));
  }

  private static Path versionFile(
      HttpServerFileUpload part, List<UploadedFile> files, Path folder) {
    if (!part.name().equals("file") || files.size() == VersionRequest.MAX_FILES) {
      throw wrongVersionParts(part.name());
    }
    Path file = folder.resolve("part-" + files.size());
    files.add(new UploadedFile(file, Words.safe(part.filename().replace('\\', '/'))));
    return file;
  }

  /** A field of a form is short, so longer changes come as a file. */
  private static VersionRequest changes(RoutingContext routing, boolean form, Path json)
      throws IOException {
    boolean sent = Files.exists(json);
    List<Map.Entry<String, String>> fields =
        form ? routing.request().formAttributes().entries() : List.of();
    if (fields.size() > (sent ? 0 : 1)
        || !fields.stream().allMatch(field -> field.getKey().equals(CHANGES))) {
      throw wrongVersionParts(fields.getLast().getKey());
    }
    if (sent && Files.size(json) > MAX_CHANGES_MEGABYTES * 1_000_000L) {
      throw new TrainyardException(
          ErrorCode.BODY_TOO_LARGE,
          "The changes can have at most " + MAX_CHANGES_MEGABYTES + " MB. Send them in parts.");
    }
    String field = fields.isEmpty() ? "{}" : fields.get(0).getValue();
    return RequestJsonReader.read(
        sent ? Files.readAllBytes(json) : field.getBytes(StandardCharsets.UTF_8),
        VersionRequest.class);
  }

  private static TrainyardException wrongVersionParts(String name) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST,
        Words.printable(name),
        "Send one part \"changes\" and up to 1,000 files, each as a part \"file\".");
  }
}
