package io.trainyard.node.http.upload;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RequestBodyReader;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.http.security.TeamGuard;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.node.service.Uploads;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerFileUpload;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/**
 * The routes that receive files: new datasets, uploads for a preview, and imports. The files are
 * saved to disk, processed, and deleted in any case. Event loop only.
 */
public record FileUploadRoutes(
    Datasets datasets, Uploads uploads, ClusterImportExport transfers, RequestFolders folders) {

  public void addTo(RouteHandlers handlers) {
    handlers
        .onEventLoop(Route.DATASET_VERSION_ADD, new VersionRoute(datasets, folders)::handle)
        .onEventLoop(
            Route.DATASET_ADD,
            routing ->
                receiveMultipart(
                    Route.DATASET_ADD,
                    routing,
                    (fields, files) ->
                        RouteResponse.stored(datasets.add(upload(routing, fields, files, false)))))
        .onEventLoop(
            Route.UPLOAD_STAGE,
            routing -> {
              boolean ask = "ask".equals(routing.request().getHeader("Prefer"));
              receiveMultipart(
                  Route.UPLOAD_STAGE,
                  routing,
                  (fields, files) -> stage(upload(routing, fields, files, ask)));
            })
        .onEventLoop(
            Route.IMPORT, routing -> receiveMultipart(Route.IMPORT, routing, this::importFile));
  }

  /** Processes the received fields and files. Blocking. */
  private interface Receiver {
    RouteResponse handle(MultiMap fields, Map<UploadPartName, UploadedFile> files)
        throws IOException;
  }

  private static DatasetUpload upload(
      RoutingContext routing,
      MultiMap fields,
      Map<UploadPartName, UploadedFile> files,
      boolean ask) {
    DatasetUpload form = UploadForm.read(fields, files);
    return new DatasetUpload(
        form.name(), form.content(), form.options(), ask, TeamGuard.admission(routing).submitter());
  }

  private RouteResponse stage(DatasetUpload upload) {
    StagedUpload staged = uploads.stage(upload);
    return RouteResponse.created(staged).withLocation(Route.UPLOAD.with(staged.id()));
  }

  private RouteResponse importFile(MultiMap fields, Map<UploadPartName, UploadedFile> files)
      throws IOException {
    return RouteResponse.ok(transfers.importFrom(UploadForm.export(fields, files)));
  }

  private void receiveMultipart(Route route, RoutingContext routing, Receiver receiver) {
    HttpServerRequest request = routing.request();
    QueryParameterCheck.check(route, routing.queryParams());
    if (!RequestBodyReader.isForm(request)) {
      throw new TrainyardException(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE, "Send the files as multipart/form-data (curl -F).");
    }
    request.setExpectMultipart(true);
    folders
        .withFolder(routing, folder -> receiveInto(folder, routing, receiver))
        .onSuccess(response -> RouteHandlers.send(routing, response))
        .onFailure(routing::fail);
  }

  private Future<RouteResponse> receiveInto(
      Path folder, RoutingContext routing, Receiver receiver) {
    UploadParts parts = new UploadParts(folder);
    return folders
        .bodyWriter(routing)
        .writeParts(parts)
        .compose(
            received ->
                folders.execute(
                    routing,
                    () -> receiver.handle(routing.request().formAttributes(), parts.files())));
  }

  /** The files of a multipart form, each of which may occur once. Event loop only. */
  private static final class UploadParts implements BodyFileWriter.PartFiles {
    private final Path folder;
    private final Map<UploadPartName, UploadedFile> files = new EnumMap<>(UploadPartName.class);

    UploadParts(Path folder) {
      this.folder = folder;
    }

    Map<UploadPartName, UploadedFile> files() {
      return files;
    }

    @Override
    public Path fileOf(HttpServerFileUpload part) {
      UploadPartName kind = UploadPartName.of(part.name()).orElse(null);
      if (kind == null || files.containsKey(kind)) {
        String name = Words.printable(part.name());
        throw TrainyardException.ofField(
            INVALID_REQUEST, name, "The part \"" + name + "\" is unknown or occurs twice.");
      }
      Path file = folder.resolve(kind.part());
      files.put(kind, UploadForm.uploadedFile(file, part.filename()));
      return file;
    }
  }
}
