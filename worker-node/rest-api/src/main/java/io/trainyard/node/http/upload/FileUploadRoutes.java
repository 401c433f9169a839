package io.trainyard.node.http.upload;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RequestBodyReader;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.http.security.TeamGuard;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.Uploads;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;

/**
 * The routes for new datasets, uploads that are not published yet, and imports. Received files are
 * saved to disk, processed, and deleted in any case.
 */
public record FileUploadRoutes(
    Datasets datasets, Uploads uploads, ClusterImportExport transfers, RequestFolders folders) {

  public void addTo(RouteHandlers handlers, RequestExecutor calls) {
    handlers
        .onEventLoop(Route.DATASET_VERSION_ADD, new VersionRoute(datasets, folders)::handle)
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
}
