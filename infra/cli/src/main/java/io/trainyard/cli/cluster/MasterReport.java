package io.trainyard.cli.cluster;

import io.trainyard.cli.run.RunLookup;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.ComputerSentences;
import io.trainyard.contract.internal.text.EventText;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the master says about its cluster. It notices a service that hangs before the supervisor.
 *
 * @param runNames the names of the runs on workers, by id
 */
record MasterReport(ClusterView cluster, Map<String, String> runNames, List<ClusterEvent> events) {
  private static final int SHOWN_EVENTS = 5;
  private static final Logger LOG = LoggerFactory.getLogger(MasterReport.class);

  static MasterReport of(TrainyardClient client) {
    // The master of a joined cluster can be of a version that has no events.
    List<ClusterEvent> events =
        ifAnswered(() -> client.cluster().events().events()).orElse(List.of());
    return new MasterReport(client.cluster().view(), RunLookup.namesOnWorkers(client), events);
  }

  /** The status shows what it can learn, also of a cluster that is partly down. */
  static <T> Optional<T> ifAnswered(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (TrainyardException e) {
      LOG.atDebug().setCause(e).log("a node does not answer");
      return Optional.empty();
    }
  }

  /** All alerts, and the latest events of the last day. */
  List<String> eventLines(Clock clock) {
    EventText text = new EventText(Sentences.PLAIN, clock.getZone());
    Instant yesterday = clock.instant().minus(Duration.ofDays(1));
    return Stream.concat(
            events.stream().filter(ClusterEvent::isAlert).map(alert -> "Alert: " + text.of(alert)),
            events.stream()
                .filter(event -> !event.isAlert() && event.since().isAfter(yesterday))
                .limit(SHOWN_EVENTS)
                .map(event -> "Event: " + text.of(event)))
        .map(Words::safe)
        .toList();
  }

  /** The state of a process of the local cluster, as the control center shows it. */
  String state(LocalClusterStatus status, ServiceStatus service) {
    if (service.isUp() && cluster.lostWorkers().contains(service.name())) {
      return "LOST";
    }
    return cluster.problems().stream()
        .filter(check -> check.name().equals(service.kind().label()))
        .flatMap(check -> status.faultOf(service, check).stream())
        .map(Health.State::name)
        .findFirst()
        .orElse(service.state().name());
  }

  /** Says which workers train and help with each run, and what holds the run back. */
  List<String> activities() {
    Map<String, List<String>> helpers = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    for (WorkerView worker : cluster.workers().stream().filter(WorkerView::isUp).toList()) {
      RunProgress own = worker.run();
      String helped = worker.helpedRunId();
      if (own != null && runNames.containsKey(own.runId())) {
        lines.add("  " + worker.workerId() + " is training " + name(own.runId()));
        Stream.concat(
                ComputerSentences.PLAIN.limit(own).stream(),
                ComputerSentences.PLAIN.unused(own.computers()).stream())
            .forEach(sentence -> lines.add("    " + Words.safe(sentence)));
      } else if (own == null && helped != null && runNames.containsKey(helped)) {
        helpers.computeIfAbsent(helped, id -> new ArrayList<>()).add(worker.workerId());
      }
    }
    helpers.forEach(
        (id, workers) ->
            lines.addAll(about(workers, " helps with " + name(id), " help with " + name(id))));
    return lines;
  }

  private String name(String runId) {
    return Words.printable(runNames.getOrDefault(runId, runId));
  }

  /** Returns a line for each of a few workers, or one line for many. */
  private static List<String> about(List<String> workers, String ofOne, String ofMany) {
    return workers.size() <= ComputerSentences.FEW
        ? workers.stream().map(worker -> "  " + worker + ofOne).toList()
        : List.of("  " + ComputerSentences.PLAIN.names(workers) + ofMany);
  }

  /** The unhealthy dependencies; empty if the cluster is UP. */
  static List<String> describe(Health.State state, List<Health.Dependency> checks) {
    if (state == Health.State.UP) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("The cluster is " + state + ":"));
    checks.stream()
        .filter(dependency -> dependency.why() != null)
        .forEach(d -> lines.add("  " + d.name() + ": " + d.why()));
    return lines;
  }

  /** Returns empty if the cluster is up. */
  List<String> problems() {
    List<String> lines = new ArrayList<>(describe(cluster.overallState(), cluster.problems()));
    lines.addAll(
        about(
            cluster.lostWorkers(),
            ": It is not responding, and gets no runs.",
            ": They are not responding, and get no runs."));
    return lines;
  }
}
