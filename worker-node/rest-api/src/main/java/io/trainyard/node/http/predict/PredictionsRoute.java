package io.trainyard.node.http.predict;

import io.trainyard.contract.api.Route;
import io.trainyard.node.http.ClientDisconnectedException;
import io.trainyard.node.http.RequestBodyReader;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.route.SingleItemPredictRoutes;
import io.trainyard.node.http.upload.RequestFolders;
import io.trainyard.node.service.Predictor;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/**
 * The route that classifies many items. Body and answer are files on disk, so that memory does not
 * grow with them, and so that an error in the last item can still become an error response. Only a
 * few items in a small JSON body stay in memory. Event loop only.
 */
public record PredictionsRoute(
    Predictor predictor, RequestFolders folders, RequestExecutor inMemory) {
  /** Limits the time and the answer of a request in memory. */
  private static final int FEW_ITEMS = 16;

  public void addTo(RouteHandlers handlers) {
    handlers.onEventLoop(
        Route.MODEL_PREDICTIONS, routing -> handle(routing, handlers).onFailure(routing::fail));
  }

  private Future<Void> handle(RoutingContext routing, RouteHandlers handlers) {
    PredictionsQuery query = PredictionsQuery.of(routing);
    PredictionAnswerWriter writer =
        new PredictionAnswerWriter(
            predictor, query, routing.response()::closed, folders::checkFreeSpace);
    if (isSmallJson(routing.request())) {
      return handlers.readJson(routing).compose(body -> answerSmall(writer, routing, body));
    }
    routing.request().setExpectMultipart(query.body() == BodyFormat.FORM);
    return answerOnDisk(
        writer,
        routing,
        folder -> ReceivedItems.receive(query.body(), folders.bodyWriter(routing), folder));
  }

  private static boolean isSmallJson(HttpServerRequest request) {
    long bytes = RequestBodyReader.contentLength(request);
    return bytes > 0
        && bytes <= RequestExecutors.MAX_ROWS_BYTES
        && request.getHeader("Expect") == null
        && RequestBodyReader.isJson(request);
  }

  private Future<Void> answerSmall(
      PredictionAnswerWriter writer, RoutingContext routing, byte[] body) {
    ReceivedItems.JsonBody json = new ReceivedItems.JsonBody(() -> new ByteArrayInputStream(body));
    if (!JsonItems.hasFewRows(body, FEW_ITEMS)) {
      return answerOnDisk(writer, routing, folder -> Future.succeededFuture(json));
    }
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    return inMemory
        .execute(
            routing.vertx().getOrCreateContext(),
            SingleItemPredictRoutes.TIMEOUT,
            () -> writer.write(json, answer))
        .compose(headers ->
            send(routing, headers, http -> http.end(Buffer.buffer(answer.toByteArray()))));
  }

  private Future<Void> answerOnDisk(
      PredictionAnswerWriter writer,
      RoutingContext routing,
      Function<Path, Future<ReceivedItems>> body) {
    return folders.withFolder(
        routing,
        folder -> {
          Path file = folder.resolve("answer");
          return body.apply(folder)
              .compose(items -> folders.execute(routing, () -> writer.write(items, file)))
              .compose(headers -> send(routing, headers, http -> http.sendFile(file.toString())));
        });
  }

  private static Future<Void> send(
      RoutingContext routing,
      Map<String, String> headers,
      Function<HttpServerResponse, Future<Void>> body) {
    HttpServerResponse response = routing.response();
    headers.forEach(response::putHeader);
    return body.apply(response)
        .recover(failure ->
            Future.failedFuture(
                response.closed()
                    ? new ClientDisconnectedException("The client closed the connection.")
                    : failure));
  }
}
