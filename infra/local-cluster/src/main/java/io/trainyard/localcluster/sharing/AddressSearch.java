package io.trainyard.localcluster.sharing;

import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSocketFactory;

/**
 * Tries all addresses of a gateway at once. Only an answer with the right certificate counts,
 * because another network can have another computer at the same address. Blocking.
 */
final class AddressSearch {
  /** How long to wait for a better address after the first one has answered. */
  private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private AddressSearch() {}

  /**
   * Returns a client for the first address that answers, or for the only one without trying it.
   *
   * @throws IOException the failure at the first address, if none answers
   */
  static GatewayClient find(GatewayAddress address, SSLSocketFactory sockets) throws IOException {
    List<GatewayClient> clients =
        address.hosts().stream()
            .map(host -> new GatewayClient(host, address.port(), sockets))
            .toList();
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
      var unused = probe.get(patienceNanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
