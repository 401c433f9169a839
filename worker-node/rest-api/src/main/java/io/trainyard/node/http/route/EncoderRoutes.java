package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.http.upload.RequestFolders;
import io.trainyard.node.service.Encoders;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Routes for the pretrained encoders and the files of their weights. */
public record EncoderRoutes(Encoders encoders, RequestFolders folders) {

  public void addTo(RouteHandlers handlers, RequestExecutor executor) {
    handlers
        .onExecutor(Route.ENCODERS, executor, request -> new EncoderList(encoders.list()))
        .onExecutor(Route.ENCODER, executor, request -> encoders.find(encoder(request)))
        .onExecutor(
            Route.ENCODER_FETCH,
            executor,
            request -> RouteResponse.accepted(encoders.fetch(encoder(request))))
        .onExecutor(Route.ENCODER_CANCEL, executor, request -> encoders.cancel(encoder(request)))
        .onEventLoop(Route.ENCODER_FILE, this::send)
        .onEventLoop(Route.ENCODER_FILE_STORE, this::receive);
  }

  private void send(RoutingContext routing) {
    WeightsFile file = file(encoder(routing), routing);
    ResponseOutputStream.sendFile(
        routing, folders, file.bytes(), out -> encoders.copyTo(file, out));
  }

  private void receive(RoutingContext routing) {
    Encoder encoder = encoder(routing);
    WeightsFile file = file(encoder, routing);
    folders.receiveFile(routing, content -> () -> store(encoder, file, content));
  }

  private EncoderView store(Encoder encoder, WeightsFile file, Path content) throws IOException {
    encoders.store(file, content);
    return encoders.find(encoder);
  }

  private static Encoder encoder(RouteRequest request) {
    return Encoder.parse(request.pathParameter("encoder"));
  }

  private static Encoder encoder(RoutingContext routing) {
    return Encoder.parse(routing.pathParam("encoder"));
  }

  private static WeightsFile file(Encoder encoder, RoutingContext routing) {
    List<String> names = encoder.files().stream().map(WeightsFile::name).toList();
    int index = names.indexOf(routing.pathParam("file"));
    if (index < 0) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "file",
          encoder.key() + " has only " + Words.all(names, "and") + ".");
    }
    return encoder.files().get(index);
  }
}
