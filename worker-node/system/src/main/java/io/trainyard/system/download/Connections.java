package io.trainyard.system.download;

import io.trainyard.system.download.DownloadException.Kind;
import io.trainyard.system.http.HttpAttempt;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import okhttp3.Dns;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/** Sends single requests, through the proxy if there is one. Blocking; thread-safe. */
final class Connections {
  /** This is shorter than the wait for an answer, to tell a firewall from a slow server. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  private final ProxyVariables proxies;
  private final TrustedAuthorities authorities;
  private final Map<Boolean, OkHttpClient> clientsByTls = new HashMap<>();

  Connections(Map<String, String> environment) {
    this.proxies = new ProxyVariables(environment);
    this.authorities = TrustedAuthorities.of(environment);
  }

  /** Returns a response with any status. */
  Response send(URI address, long position, Optional<ServerToken> token, Duration timeout)
      throws DownloadException, InterruptedException {
    HttpUrl url = HttpUrl.get(address);
    if (url == null) {
      throw new DownloadException(Kind.FINAL, "the address is not valid");
    }
    Optional<HttpProxy> proxy = proxies.proxyFor(address);
    Request.Builder request = new Request.Builder().url(url);
    if (position > 0) {
      request.header("Range", "bytes=" + position + "-");
    }
    token
        .filter(secret -> secret.maySendTo(address, proxy.isPresent()))
        .ifPresent(secret -> request.header("Authorization", "Bearer " + secret.secret()));
    // With HTTPS, the headers pass through a tunnel to the server, which must not see the login.
    if (!url.isHttps()) {
      proxy.ifPresent(used -> used.addLogin(request));
    }
    OkHttpClient.Builder client = client(url.isHttps()).newBuilder().dns(new TimedDns(timeout));
    proxy.ifPresent(used -> client.proxy(used.asProxy()).proxyAuthenticator(used));
    String server = proxy.map(used -> "the proxy " + used).orElse("it");
    HttpAttempt attempt = new HttpAttempt(client.build());
    try {
      return new Response(attempt.send(request, timeout));
    } catch (IOException e) {
      if (Thread.interrupted()) {
        throw Downloader.interrupted(e);
      }
      throw attempt.wasConnected() ? unanswered(server, e) : notConnected(server, e, timeout);
    }
  }

  private static DownloadException unanswered(String server, IOException failure) {
    if (failure instanceof DownloadException known) {
      return known;
    }
    return failure instanceof SocketTimeoutException
        ? DownloadException.silent(server + " did not answer in time", failure)
        : DownloadException.cutOff(server + " ends the connection without an answer", failure);
  }

  private static DownloadException notConnected(
      String server, IOException failure, Duration timeout) {
    if (isUntrusted(failure)) {
      return DownloadException.unreachable(
          Kind.FINAL,
          "its certificate is not trusted (if this network has its own certificate authority, set"
              + " SSL_CERT_FILE to the file with its certificate)",
          failure);
    }
    String message = String.valueOf(failure.getMessage());
    if (message.matches(".*CONNECT: 4\\d\\d")) {
      return DownloadException.unreachable(
          Kind.TEMPORARY, server + " refuses the connection", failure);
    }
    boolean unreachable =
        failure instanceof SocketTimeoutException
            ? timeout.compareTo(CONNECT_TIMEOUT) > 0
            : failure instanceof SocketException || failure instanceof UnknownHostException;
    return unreachable
        ? DownloadException.unreachable(Kind.TEMPORARY, server + " cannot be reached", failure)
        : unanswered(server, failure);
  }

  private static boolean isUntrusted(Throwable failure) {
    return failure instanceof SSLPeerUnverifiedException
        || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(CertificateException.class::isInstance);
  }

  /** Reading all certificates takes about a second, so it waits for the first HTTPS address. */
  private synchronized OkHttpClient client(boolean tls) throws DownloadException {
    OkHttpClient client = clientsByTls.get(tls);
    if (client == null) {
      OkHttpClient.Builder builder = HttpAttempt.newClient(tls, CONNECT_TIMEOUT);
      if (tls) {
        authorities.addTo(builder);
      }
      client = builder.build();
      clientsByTls.put(tls, client);
    }
    return client;
  }

  /** Looks up names on another thread, because neither a timeout nor an interrupt ends a lookup. */
  private record TimedDns(Duration timeout) implements Dns {
    @Override
    public List<InetAddress> lookup(String host) throws UnknownHostException {
      FutureTask<List<InetAddress>> lookup = new FutureTask<>(() -> Dns.SYSTEM.lookup(host));
      DaemonThreads.start("dns-lookup", lookup);
      try {
        return lookup.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
        throw (UnknownHostException) new UnknownHostException(host).initCause(e);
      }
    }
  }
}
