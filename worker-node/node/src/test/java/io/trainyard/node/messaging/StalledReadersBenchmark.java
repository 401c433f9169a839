package io.trainyard.node.messaging;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.store.testing.ServicesForTests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Measures whether clients that open an event stream and never read it make a run slower, for
 * infra/benchmarks/README.md. Run it by hand with an empty folder and the number of pairs of runs
 * as arguments, and the system property {@code trainyard.lib} of a distribution.
 */
final class StalledReadersBenchmark {
  private static final int READERS = 20;
  private static final int EPOCHS = 2;
  private static final int SMALL_BUFFER = 4_096;
  private static final Duration CONTACT = Duration.ofMinutes(2);

  private final URI master;
  private final String token;
  private final TrainyardClient client;

  private StalledReadersBenchmark(URI master, String token) {
    this.master = master;
    this.token = token;
    this.client = new TrainyardClient(ClientConfig.of(List.of(master), token));
  }

  public static void main(String[] args) throws Exception {
    Path home = Path.of(args[0]);
    try (ServicesForTests cluster =
        ServicesForTests.start(home, Topology.standard().withWorkers(1))) {
      URI master = URI.create(cluster.endpoints().address(new Service(ServiceKind.MASTER, 1)));
      String token = TrainyardHome.open(home).token().secret();
      new StalledReadersBenchmark(master, token).measure(Integer.parseInt(args[1]));
    }
  }

  private void measure(int pairs) throws Exception {
    client.datasets().storeMnist();
    train();
    List<Double> ratios = new ArrayList<>();
    for (int pair = 1; pair <= pairs; pair++) {
      // The order changes, so that a machine that becomes slower favours neither.
      boolean readersFirst = pair % 2 == 0;
      double first = readersFirst ? trainWithReaders() : train();
      double second = readersFirst ? train() : trainWithReaders();
      double without = readersFirst ? second : first;
      double with = readersFirst ? first : second;
      ratios.add(with / without);
      System.out.printf(
          Locale.ROOT, "without %.2f s, with %d readers %.2f s%n", without, READERS, with);
    }
    ratios.sort(null);
    System.out.printf(
        Locale.ROOT,
        "median ratio %.3f, quartiles %.3f and %.3f%n",
        ratios.get(pairs / 2),
        ratios.get(pairs / 4),
        ratios.get(pairs * 3 / 4));
  }

  private double trainWithReaders() throws IOException, InterruptedException {
    List<Socket> readers = new ArrayList<>();
    try {
      for (int i = 0; i < READERS; i++) {
        readers.add(openWithoutReading());
      }
      return train();
    } finally {
      for (Socket reader : readers) {
        reader.close();
      }
    }
  }

  private Socket openWithoutReading() throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(SMALL_BUFFER);
    socket.connect(new InetSocketAddress(master.getHost(), master.getPort()));
    String request =
        "GET /logs/stream HTTP/1.1\r\nHost: "
            + master.getAuthority()
            + "\r\nAuthorization: Bearer "
            + token
            + "\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  /** Trains a run and returns the seconds from its start to its end. */
  private double train() throws InterruptedException {
    TaskRequest request =
        new TaskRequest(null, EPOCHS, null, null, null, 1, null, null, null, Map.of());
    String run = client.runs().submit(ModelType.MLP, request).runId();
    RunView ended;
    try (RunFollower follower = new RunFollower(client, run, event -> {}, CONTACT)) {
      ended = follower.awaitEnd();
    }
    Duration duration =
        Duration.between(
            Objects.requireNonNull(ended.startedAt()), Objects.requireNonNull(ended.endedAt()));
    return duration.toMillis() / 1_000.0;
  }
}
