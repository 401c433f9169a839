package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.port.PortAllocator;
import io.trainyard.system.thread.DaemonThreads;
import io.trainyard.system.tls.PinnedCertificate;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/**
 * The address of a shared cluster, as users type it: {@code 192.168.1.20:7443}, or {@code
 * 192.168.1.20+10.8.0.2:7443} for a computer in two networks. No shell treats that sign specially.
 *
 * @param hosts all addresses of the sharing computer, the best one first
 */
public record GatewayAddress(List<String> hosts, int port) {
  /** The limit is low, because all hosts are tried at once. */
  static final int MAX_HOSTS = 32;

  private static final String HOST = "(?:[\\w.-]+|\\[[0-9a-fA-F:.]+])";
  private static final Pattern TEXT =
      Pattern.compile("(%s(?:\\+%s){0,%d})(?::(\\d{1,5}))?".formatted(HOST, HOST, MAX_HOSTS - 1));

  private static final int HIGHEST_PORT = 65_535;
  private static final int DEFAULT_PORT =
      PortAllocator.defaultPort(new Service(ServiceKind.GATEWAY, 1));

  /** How long to wait for a better address after the first one has answered. */
  private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  public GatewayAddress {
    hosts = List.copyOf(hosts);
  }

  public static GatewayAddress parse(String text) {
    Matcher matcher = TEXT.matcher(text.strip());
    if (!matcher.matches()
        || (matcher.group(2) != null && Integer.parseInt(matcher.group(2)) > HIGHEST_PORT)) {
      throw new LocalClusterException(
          "\"" + text + "\" is no address; write it as in 192.168.1.20:7443.");
    }
    String port = matcher.group(2);
    return new GatewayAddress(
        List.of(matcher.group(1).split("\\+", -1)),
        port == null ? DEFAULT_PORT : Integer.parseInt(port));
  }

  public String text() {
    return String.join("+", hosts) + ":" + port;
  }

  /**
   * Sends a request to the address that answers.
   *
   * @throws LocalClusterException with the likely reason if the gateway cannot be reached
   */
  public <T> T call(String fingerprint, GatewayClient.Call<GatewayClient, T> request) {
    try {
      return request.on(find(PinnedCertificate.socketsFor(fingerprint)));
    } catch (UnknownHostException e) {
      throw new LocalClusterException(
          "There is no computer named " + hosts.get(0) + " in this network.", e);
    } catch (SSLException e) {
      throw new JoinException(
          JoinException.Obstacle.OTHER_COMPUTER,
          "The computer at "
              + text()
              + " is not the one that made the token; check the address, or get a new token.",
          e);
    } catch (ConnectException e) {
      throw new JoinException(
          JoinException.Obstacle.NOT_SHARED,
          "Nothing answers at "
              + text()
              + "; check the address, and that the cluster is running and shared there.",
          e);
    } catch (SocketTimeoutException | NoRouteToHostException e) {
      throw unreachable(e, System.getProperty("os.name"));
    } catch (IOException e) {
      throw new LocalClusterException(
          "The connection to " + text() + " failed: " + e.getMessage() + ".", e);
    }
  }

  /** If macOS denies a program the local network, it reports that there is no route. */
  JoinException unreachable(IOException cause, String system) {
    if (cause instanceof NoRouteToHostException && SystemRequirements.isMac(system)) {
      return new JoinException(
          JoinException.Obstacle.NO_LOCAL_NETWORK,
          text()
              + " cannot be reached; allow Trainyard, or the terminal in which it runs, in System"
              + " Settings > Privacy & Security > Local Network. If it is allowed, check the address"
              + " and that the other computer is on.",
          cause);
    }
    return new JoinException(
        JoinException.Obstacle.UNREACHABLE,
        text()
            + " cannot be reached; check the address and the network. If the other computer has a"
            + " firewall, allow connections to port "
            + port
            + ".",
        cause);
  }

  /**
   * Returns a client for the first address that answers, or for the only one without trying it.
   * Tries all addresses at once and blocks. Only an answer with the right certificate counts,
   * because another network can have another computer at the same address.
   *
   * @throws IOException the failure at the first address, if none answers
   */
  GatewayClient find(SSLSocketFactory sockets) throws IOException {
    List<GatewayClient> clients =
        hosts.stream().map(host -> new GatewayClient(host, port, sockets)).toList();
    if (clients.size() == 1) {
      return clients.get(0);
    }
    ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("address-search"));
    try {
      return best(clients, new ExecutorCompletionService<>(threads));
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the search for the gateway was interrupted");
    } finally {
      threads.shutdown();
    }
  }

  private static GatewayClient best(
      List<GatewayClient> clients, CompletionService<GatewayClient> ended)
      throws InterruptedException, ExecutionException {
    var probes = clients.stream().map(client -> ended.submit(client::probe)).toList();
    int left = probes.size();
    while (left > 0 && !hasAnswered(ended.take(), 0)) {
      left--;
    }
    long end = System.nanoTime() + GRACE_NANOS;
    for (Future<GatewayClient> probe : probes) {
      if (hasAnswered(probe, end - System.nanoTime())) {
        return probe.get();
      }
    }
    return probes.get(0).get();
  }

  private static boolean hasAnswered(Future<GatewayClient> probe, long patienceNanos)
      throws InterruptedException {
    try {
      var _ = probe.get(patienceNanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
