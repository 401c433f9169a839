package io.trainyard.contract.download;

import io.trainyard.contract.download.DownloadException.Kind;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Requests a file from a position on, through proxies and redirects. Blocking; thread-safe. */
final class RangeRequests {
  private static final int MAX_REDIRECTS = 10;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
  private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-.*");

  private final ProxyVariables proxies;
  private final TrustedAuthorities authorities;
  private final Map<Optional<HttpProxy>, HttpClient> clients = new HashMap<>();

  RangeRequests(ProxyVariables proxies, TrustedAuthorities authorities) {
    this.authorities = authorities;
    this.proxies = proxies;
  }

  /** A response whose body has not been read yet. */
  record Response(int status, HttpHeaders headers, ResponseBody body) implements AutoCloseable {
    /** The position of the body in the file; -1 if the server does not state it. */
    long start() {
      Matcher range = RANGE.matcher(headers.firstValue("Content-Range").orElse(""));
      return status == 200 ? 0 : range.matches() ? Long.parseLong(range.group(1)) : -1;
    }

    /** The size of the file; 0 if the server does not state it. */
    long fileBytes() {
      OptionalLong length = headers.firstValueAsLong("Content-Length");
      return length.isPresent() ? start() + length.getAsLong() : 0;
    }

    boolean isWebPage() {
      return headers.firstValue("Content-Type").orElse("").startsWith("text/html");
    }

    @Override
    public void close() {
      body.close();
    }
  }

  /**
   * Returns a response with the status 200 or 206. A server may ignore the position.
   *
   * @param timeout for the headers of each response
   */
  Response get(URI address, long position, Duration timeout)
      throws DownloadException, InterruptedException {
    URI current = address;
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      Response response = send(current, position, timeout);
      if (response.status() == 200 || response.status() == 206) {
        return response;
      }
      response.close();
      if (response.status() == 416 && position > 0) {
        return get(address, 0, timeout);
      }
      if (!REDIRECTS.contains(response.status())) {
        throw refused(response.status());
      }
      current = redirected(current, response);
    }
    throw new DownloadException(Kind.FINAL, "it redirects more than " + MAX_REDIRECTS + " times");
  }

  private static URI redirected(URI from, Response response) throws DownloadException {
    String invalid = "it redirects to an invalid address";
    try {
      return response
          .headers()
          .firstValue("Location")
          .map(from::resolve)
          .filter(Downloader::isWebAddress)
          .orElseThrow(() -> new DownloadException(Kind.FINAL, invalid));
    } catch (IllegalArgumentException e) {
      throw new DownloadException(Kind.FINAL, invalid, e);
    }
  }

  private static DownloadException refused(int status) {
    if (status == 407) {
      return new DownloadException(Kind.FINAL, "the proxy needs a correct user and password");
    }
    Kind kind = status == 429 || status >= 500 ? Kind.TEMPORARY : Kind.NOT_OFFERED;
    return new DownloadException(kind, "it answered " + status);
  }

  private Response send(URI address, long position, Duration timeout)
      throws DownloadException, InterruptedException {
    Optional<HttpProxy> proxy = proxies.proxyFor(address);
    HttpRequest.Builder request = HttpRequest.newBuilder(address);
    if (position > 0) {
      request.header("Range", "bytes=" + position + "-");
    }
    proxy
        .flatMap(HttpProxy::authorization)
        .ifPresent(login -> request.header("Proxy-Authorization", login));
    var pending = client(proxy).sendAsync(request.build(), HttpResponse.BodyHandlers.ofPublisher());
    String server = proxy.map(used -> "the proxy " + used).orElse("it");
    try {
      var response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      ResponseBody body = new ResponseBody();
      // The answer of a proxy that refuses a tunnel has no body.
      Optional.ofNullable(response.body()).ifPresent(bytes -> bytes.subscribe(body));
      return new Response(response.statusCode(), response.headers(), body);
    } catch (TimeoutException e) {
      throw new DownloadException(
          Kind.TEMPORARY, server + " did not answer within " + timeout.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      throw unreachable(server, e);
    } finally {
      pending.cancel(true);
    }
  }

  private static DownloadException unreachable(String server, ExecutionException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        return new DownloadException(
            Kind.FINAL,
            "its certificate is not trusted (if this network has its own certificate authority, set"
                + " SSL_CERT_FILE to the file with its certificate)",
            failure);
      }
      if (String.valueOf(cause.getMessage()).contains("Tunnel failed")) {
        return new DownloadException(Kind.TEMPORARY, server + " refuses the connection", failure);
      }
    }
    return new DownloadException(Kind.TEMPORARY, server + " cannot be reached", failure);
  }

  private synchronized HttpClient client(Optional<HttpProxy> proxy) throws DownloadException {
    HttpClient client = clients.get(proxy);
    if (client == null) {
      client = newClient(proxy);
      clients.put(proxy, client);
    }
    return client;
  }

  private HttpClient newClient(Optional<HttpProxy> proxy) throws DownloadException {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(authorities.context());
    proxy.ifPresent(
        used ->
            client.proxy(
                ProxySelector.of(InetSocketAddress.createUnresolved(used.host(), used.port()))));
    return client.build();
  }
}
