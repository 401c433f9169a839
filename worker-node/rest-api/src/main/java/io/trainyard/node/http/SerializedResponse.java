package io.trainyard.node.http;

import io.trainyard.contract.codec.Json;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A response whose JSON was serialized, and compressed if it is large, outside the event loop.
 *
 * @param body null for an empty response
 */
record SerializedResponse(int status, Map<String, String> headers, @Nullable Buffer body) {
  private static final int OK = 200;
  private static final int NOT_MODIFIED = 304;

  /** Smaller responses fit into one or two packets anyway. */
  private static final int MIN_COMPRESSED_BYTES = 2_000;

  /**
   * @param result a {@link RouteResponse}, or the body of a response with status 200
   */
  static SerializedResponse of(Object result, ResponseOptions options) {
    RouteResponse response =
        result instanceof RouteResponse complete ? complete : RouteResponse.ok(result);
    Object body = response.body();
    if (body == null) {
      return new SerializedResponse(response.status(), response.headers(), null);
    }
    byte[] bytes = serialize(body, options);
    Map<String, String> headers = new HashMap<>(response.headers());
    headers.put("Vary", "Accept-Encoding");
    if (response.status() == OK) {
      String tag = ResponseOptions.weakTag(bytes);
      headers.put("ETag", tag);
      if (options.knows(tag)) {
        return new SerializedResponse(NOT_MODIFIED, headers, null);
      }
    }
    headers.put(
        "Content-Type",
        body instanceof RouteResponse.Text text ? text.mediaType() : "application/json");
    if (options.gzip() && bytes.length >= MIN_COMPRESSED_BYTES) {
      headers.put("Content-Encoding", "gzip");
      bytes = compress(bytes);
    }
    return new SerializedResponse(response.status(), headers, Buffer.buffer(bytes));
  }

  private static byte[] serialize(Object body, ResponseOptions options) {
    if (body instanceof RouteResponse.Text text) {
      return text.content().getBytes(StandardCharsets.UTF_8);
    }
    return options.pretty()
        ? (Json.pretty(body) + "\n").getBytes(StandardCharsets.UTF_8)
        : Json.bytes(body);
  }

  private static byte[] compress(byte[] bytes) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }

  void sendTo(HttpServerResponse http) {
    if (http.closed()) {
      return;
    }
    http.setStatusCode(status);
    headers.forEach(http::putHeader);
    if (body == null) {
      http.end();
    } else {
      http.end(body);
    }
  }
}
