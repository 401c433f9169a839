package io.trainyard.node.http.upload;

import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.RequestBodyReader;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteResponse;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives requests with large bodies a folder on disk until they are answered. Event loop only. */
public record RequestFolders(
    UploadTempFolder tempFolder, RequestExecutor executor, HttpLimits limits, long maxBytes) {
  /** Maximum size of a multipart body beyond its files. */
  private static final long MAX_FRAMING_BYTES = 100_000;

  /**
   * Does the work with a new folder and deletes it afterwards. The request is paused until the work
   * reads its body. Must be called before the request's handler returns.
   */
  public <T> Future<T> withFolder(RoutingContext routing, Function<Path, Future<T>> work) {
    HttpServerRequest request = routing.request();
    long expected = RequestBodyReader.contentLength(request);
    if (expected > maxBytes + MAX_FRAMING_BYTES) {
      throw BodyFileWriter.tooLarge(maxBytes);
    }
    if (!request.isEnded()) {
      request.pause();
    }
    return execute(routing, () -> tempFolder.createFolder(expected))
        .compose(folder -> {
          RequestBodyReader.sendContinue(request);
          return work.apply(folder).eventually(() -> deleteFolder(folder, routing));
        });
  }

  /** Like {@link #withFolder}, and sends the work's result or failure. */
  void answer(RoutingContext routing, Function<Path, Future<RouteResponse>> work) {
    withFolder(routing, work)
        .onSuccess(response -> RouteHandlers.send(routing, response))
        .onFailure(routing::fail);
  }

  /** Saves the body as one file, stores that on the executor, and answers with the result. */
  public void receiveFile(RoutingContext routing, Function<Path, Callable<Object>> storing) {
    answer(
        routing,
        folder -> {
          Path file = folder.resolve("file");
          return bodyWriter(routing)
              .writeBody(file)
              .compose(saved -> execute(routing, storing.apply(file)))
              .map(RouteResponse::ok);
        });
  }

  public BodyFileWriter bodyWriter(RoutingContext routing) {
    return new BodyFileWriter(
        routing.vertx(), routing.request(), tempFolder, maxBytes, limits.bodyTimeout());
  }

  /**
   * Throws INSUFFICIENT_STORAGE if this many more bytes would leave too little free space.
   * Blocking.
   */
  public void checkFreeSpace(long moreBytes) {
    tempFolder.checkFreeSpace(moreBytes);
  }

  public <T> Future<T> execute(RoutingContext routing, Callable<T> work) {
    return executor.execute(routing.vertx().getOrCreateContext(), work);
  }

  /** Does not use the executor, because it may be full. */
  private Future<@Nullable Void> deleteFolder(Path folder, RoutingContext routing) {
    return routing
        .vertx()
        .executeBlocking(() -> {
          tempFolder.delete(folder);
          return null;
        });
  }
}
