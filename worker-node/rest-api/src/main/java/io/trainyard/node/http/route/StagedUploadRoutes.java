package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.service.Uploads;

/** Routes for uploads that are not published yet. Receiving their files is a separate class. */
public record StagedUploadRoutes(Uploads uploads) {

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers
        .onExecutor(
            Route.UPLOADS,
            executors.shortCalls(),
            request ->
                new UploadList(
                    request.submitted(uploads.list().uploads(), StagedUpload::submittedBy)))
        .onExecutor(
            Route.UPLOAD,
            executors.shortCalls(),
            request -> uploads.find(request.pathParameter("upload")))
        .onExecutor(Route.UPLOAD_CHANGE, executors.transfers(), this::change)
        .onExecutor(Route.UPLOAD_PUBLISH, executors.transfers(), this::publish)
        .onExecutor(Route.UPLOAD_DISCARD, executors.shortCalls(), this::discard);
  }

  private StagedUpload change(RouteRequest request) {
    return uploads.change(request.pathParameter("upload"), request.json(UploadChange.class));
  }

  private RouteResponse publish(RouteRequest request) {
    PublishRequest options = request.json(PublishRequest.class, PublishRequest.STRICT);
    return RouteResponse.stored(uploads.publish(request.pathParameter("upload"), options));
  }

  private RouteResponse discard(RouteRequest request) {
    uploads.discard(request.pathParameter("upload"));
    return RouteResponse.noContent();
  }
}
