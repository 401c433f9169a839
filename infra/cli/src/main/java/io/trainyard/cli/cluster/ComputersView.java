package io.trainyard.cli.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScriptOfferText;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The computers of the cluster with their workers. */
record ComputersView(List<Entry> computers) {

  /**
   * One computer.
   *
   * @param roundTripMillis how long a message takes from there to the cluster and back
   * @param threads the most that compute at a time; null if its workers are of an earlier version
   */
  record Entry(
      String name,
      int cores,
      long memoryBytes,
      @Nullable Double roundTripMillis,
      List<String> workers,
      @Nullable Integer threads,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ScriptOffer scripts) {}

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
                List.copyOf(names),
                computer.threads(),
                computer.scripts()));
      }
    }
    return new ComputersView(List.copyOf(computers.values()));
  }

  /** A table of several computers, or a sentence about the only one. */
  List<String> lines(@Nullable String me) {
    Stream<String> cores =
        computers.size() > 1
            ? table().lines(Style.PLAIN).stream()
            : computers.stream().flatMap(ComputersView::sentence);
    return Stream.concat(cores, computers.stream().flatMap(one -> scripts(one, me))).toList();
  }

  private static Stream<String> scripts(Entry computer, @Nullable String me) {
    return Stream.ofNullable(computer.scripts())
        .map(offer -> ScriptOfferText.sentence(computer.name(), offer, me));
  }

  private static Stream<String> sentence(Entry computer) {
    return Stream.ofNullable(computer.threads())
        .map(threads ->
            "The workers share %s on %s."
                .formatted(
                    QuantityFormat.count(threads, "thread"),
                    QuantityFormat.count(computer.cores(), "core")));
  }

  private Table table() {
    Table table = new Table("COMPUTER", ">CORES", ">THREADS", ">MEMORY", ">ROUND TRIP", "WORKERS");
    for (Entry computer : computers) {
      Double roundTrip = computer.roundTripMillis();
      table.row(
          computer.name(),
          Integer.toString(computer.cores()),
          Objects.toString(computer.threads(), ""),
          LocalClusterStatusPrinter.memoryText(computer.memoryBytes()),
          roundTrip == null ? "" : String.format(Locale.ROOT, "%.1f ms", roundTrip),
          String.join(", ", computer.workers()));
    }
    return table;
  }
}
