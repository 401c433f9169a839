package io.trainyard.cli;

import io.trainyard.cli.text.Table;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The computers of the cluster with their workers. */
record ComputersView(List<Entry> computers) {
  private static final Logger LOG = LoggerFactory.getLogger(ComputersView.class);

  /**
   * One computer.
   *
   * @param roundTripMillis how long a message takes from there to the cluster and back
   */
  record Entry(
      String name,
      int cores,
      long memoryBytes,
      @Nullable Double roundTripMillis,
      List<String> workers) {}

  static ComputersView of(WorkerList workers) {
    Map<String, Entry> computers = new TreeMap<>();
    for (WorkerView worker : workers.workers()) {
      Computer computer = worker.computer();
      if (computer != null && worker.isUp()) {
        Entry known = computers.get(computer.name());
        List<String> names = new ArrayList<>(known == null ? List.of() : known.workers());
        names.add(worker.workerId());
        computers.put(
            computer.name(),
            new Entry(
                computer.name(),
                computer.cores(),
                computer.memoryBytes(),
                computer.roundTripMillis(),
                List.copyOf(names)));
      }
    }
    return new ComputersView(List.copyOf(computers.values()));
  }

  /** Asks the master. Empty if it does not answer. */
  static Optional<ComputersView> fetch(URI master, TrainyardHome home) throws IOException {
    try {
      ClientConfig config = ClientConfig.of(List.of(master), home.token().secret());
      return Optional.of(
          of(TrainyardClient.ofOwnCluster(config, home.tokenFile()).cluster().workers()));
    } catch (TrainyardException e) {
      LOG.atDebug().setCause(e).log("the master does not list its workers");
      return Optional.empty();
    }
  }

  Table table() {
    Table table = new Table("COMPUTER", ">CORES", ">MEMORY", ">ROUND TRIP", "WORKERS");
    for (Entry computer : computers) {
      Double roundTrip = computer.roundTripMillis();
      table.row(
          computer.name(),
          Integer.toString(computer.cores()),
          LocalClusterStatusPrinter.memoryText(computer.memoryBytes()),
          roundTrip == null ? "" : String.format(Locale.ROOT, "%.1f ms", roundTrip),
          String.join(", ", computer.workers()));
    }
    return table;
  }
}
