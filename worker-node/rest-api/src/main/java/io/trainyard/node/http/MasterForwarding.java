package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests from a worker to a master and streams both bodies. If a master cannot be
 * reached, the next one is tried; a request that has started is never sent again. Event loop only.
 */
final class MasterForwarding implements AutoCloseable {
  private static final String FORWARDED = "X-Trainyard-Forwarded";
  private static final int CONNECT_MILLIS = 2_000;
  private static final long IDLE_MILLIS = 600_000;
  private static final int MAX_CONNECTIONS = 64;

  /** Headers that concern one connection only, or that this node has already checked. */
  private static final Set<String> OMITTED_HEADERS =
      Set.of(
          "connection",
          "keep-alive",
          "proxy-authenticate",
          "proxy-authorization",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "host",
          "expect",
          "origin",
          "referer",
          "cookie",
          Route.GATEWAY_HEADER.toLowerCase(Locale.ROOT),
          "sec-fetch-site",
          "sec-fetch-mode",
          "sec-fetch-dest",
          "sec-fetch-user");

  private final List<URI> masters;
  private final HttpClient client;

  MasterForwarding(Vertx vertx, List<URI> masters) {
    this.masters = List.copyOf(masters);
    this.client =
        vertx.createHttpClient(
            new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS).setKeepAlive(true),
            new PoolOptions()
                .setHttp1MaxSize(MAX_CONNECTIONS)
                .setMaxWaitQueueSize(MAX_CONNECTIONS));
  }

  void forward(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    if (request.getHeader(FORWARDED) != null) {
      throw unavailable(
          "The configured master is itself a worker; check trainyard.master.urls.", null);
    }
    request.pause();
    connect(request, 0)
        .compose(masterRequest -> sendRequest(routing, masterRequest))
        .compose(masterResponse -> relayResponse(routing, masterResponse))
        .onFailure(failure -> {
          boolean hasCode = failure instanceof TrainyardException;
          routing.fail(
              hasCode ? failure : unavailable("The master did not finish its answer.", failure));
        });
  }

  private Future<HttpClientRequest> connect(HttpServerRequest request, int index) {
    if (index >= masters.size()) {
      return Future.failedFuture(
          unavailable("No master answers at " + masters + "; try again later.", null));
    }
    return client
        .request(optionsFor(request, masters.get(index)))
        .recover(unreachable -> connect(request, index + 1));
  }

  private static RequestOptions optionsFor(HttpServerRequest request, URI master) {
    boolean tls = "https".equalsIgnoreCase(master.getScheme());
    int port = master.getPort() > 0 ? master.getPort() : tls ? 443 : 80;
    return new RequestOptions()
        .setMethod(request.method())
        .setHost(master.getHost())
        .setPort(port)
        .setSsl(tls)
        .setURI(request.uri())
        .setIdleTimeout(IDLE_MILLIS)
        .setConnectTimeout(CONNECT_MILLIS);
  }

  private static Future<HttpClientResponse> sendRequest(
      RoutingContext routing, HttpClientRequest masterRequest) {
    HttpServerRequest request = routing.request();
    copyHeaders(request.headers(), masterRequest.headers());
    masterRequest.putHeader(FORWARDED, "1");
    routing.addEndHandler(end -> {
      if (end.failed()) {
        masterRequest.reset();
      }
    });
    if (!RequestBodyReader.hasBody(request)) {
      request.resume();
      return masterRequest.send();
    }
    if (request.getHeader("Content-Length") == null) {
      masterRequest.setChunked(true);
    }
    RequestBodyReader.sendContinue(request);
    return masterRequest.send(request);
  }

  private static Future<Void> relayResponse(
      RoutingContext routing, HttpClientResponse masterResponse) {
    if (routing.response().closed()) {
      return Future.succeededFuture();
    }
    routing.response().setStatusCode(masterResponse.statusCode());
    // The response gets the version of the master in place of that of this worker.
    routing.response().headers().remove(Version.HEADER);
    copyHeaders(masterResponse.headers(), routing.response().headers());
    if (masterResponse.getHeader("Content-Length") == null) {
      routing.response().setChunked(true);
    }
    return routing.response().send(masterResponse);
  }

  private static void copyHeaders(MultiMap from, MultiMap to) {
    from.forEach(header -> {
      if (!OMITTED_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))) {
        to.add(header.getKey(), header.getValue());
      }
    });
  }

  private static TrainyardException unavailable(String detail, @Nullable Throwable cause) {
    return new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, detail, cause);
  }

  @Override
  public void close() {
    client.close();
  }
}
