package io.trainyard.contract.download;

import io.trainyard.contract.download.DownloadException.Kind;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends single requests, through the proxy if there is one. Blocking; thread-safe. */
final class Connections {
  /** This is shorter than the wait for an answer, to tell a firewall from a slow server. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  private final ProxyVariables proxies;
  private final TrustedAuthorities authorities;
  private final Map<Transport, HttpClient> clients = new HashMap<>();

  private record Transport(Optional<HttpProxy> proxy, boolean tls) {}

  Connections(Map<String, String> environment) {
    this.proxies = new ProxyVariables(environment);
    this.authorities = TrustedAuthorities.of(environment);
  }

  /** Returns a response with any status. */
  Response send(URI address, long position, Optional<ServerToken> token, Duration timeout)
      throws DownloadException, InterruptedException {
    Optional<HttpProxy> proxy = proxies.proxyFor(address);
    HttpRequest.Builder request = HttpRequest.newBuilder(address);
    if (position > 0) {
      request.header("Range", "bytes=" + position + "-");
    }
    token
        .filter(secret -> secret.maySendTo(address, proxy.isPresent()))
        .ifPresent(secret -> request.header("Authorization", "Bearer " + secret.secret()));
    proxy
        .flatMap(HttpProxy::authorization)
        .ifPresent(login -> request.header("Proxy-Authorization", login));
    return send(request.build(), proxy, timeout);
  }

  private Response send(HttpRequest request, Optional<HttpProxy> proxy, Duration timeout)
      throws DownloadException, InterruptedException {
    Transport transport = new Transport(proxy, "https".equalsIgnoreCase(request.uri().getScheme()));
    var pending = client(transport).sendAsync(request, BodyHandlers.ofPublisher());
    String server = proxy.map(used -> "the proxy " + used).orElse("it");
    try {
      var response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      ResponseBody body = new ResponseBody();
      // The answer of a proxy that refuses a tunnel has no body.
      Optional.ofNullable(response.body()).ifPresent(bytes -> bytes.subscribe(body));
      return new Response(response.statusCode(), response.headers(), body);
    } catch (TimeoutException e) {
      throw DownloadException.silent(server + " did not answer in time", e);
    } catch (ExecutionException e) {
      throw unreachable(server, e);
    } finally {
      pending.cancel(true);
    }
  }

  private static DownloadException unreachable(String server, ExecutionException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        return DownloadException.unreachable(
            Kind.FINAL,
            "its certificate is not trusted (if this network has its own certificate authority, set"
                + " SSL_CERT_FILE to the file with its certificate)",
            failure);
      }
      if (String.valueOf(cause.getMessage()).matches("(?s).*Tunnel failed\\D*4\\d\\d.*")) {
        return DownloadException.unreachable(
            Kind.TEMPORARY, server + " refuses the connection", failure);
      }
      if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
        return DownloadException.unreachable(
            Kind.TEMPORARY, server + " cannot be reached", failure);
      }
    }
    return DownloadException.cutOff(server + " ends the connection without an answer", failure);
  }

  private synchronized HttpClient client(Transport transport) throws DownloadException {
    HttpClient client = clients.get(transport);
    if (client == null) {
      client = newClient(transport);
      clients.put(transport, client);
    }
    return client;
  }

  private HttpClient newClient(Transport transport) throws DownloadException {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    // Reading all certificates takes about a second.
    if (transport.tls()) {
      client.sslContext(authorities.context());
    }
    transport
        .proxy()
        .ifPresent(
            used ->
                client.proxy(
                    ProxySelector.of(
                        InetSocketAddress.createUnresolved(used.host(), used.port()))));
    return client.build();
  }
}
