package io.trainyard.node.http.predict;

import io.trainyard.node.http.ClientDisconnectedException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/** The headers of an answer whose body is complete. Event loop only. */
record AnswerHead(Map<String, String> headers) {
  Future<Void> sendWith(Path body, HttpServerResponse response) {
    return send(response, () -> response.sendFile(body.toString()));
  }

  Future<Void> sendWith(byte[] body, HttpServerResponse response) {
    return send(response, () -> response.end(Buffer.buffer(body)));
  }

  private Future<Void> send(HttpServerResponse response, Supplier<Future<Void>> body) {
    headers.forEach(response::putHeader);
    return body.get()
        .recover(
            failure ->
                Future.failedFuture(
                    response.closed()
                        ? new ClientDisconnectedException("The client closed the connection.")
                        : failure));
  }
}
