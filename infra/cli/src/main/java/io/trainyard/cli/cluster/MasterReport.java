package io.trainyard.cli.cluster;

import io.trainyard.cli.run.RunLookup;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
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
    // The report is useful without events, too.
    List<ClusterEvent> events =
        ifAnswered(() -> client.cluster().events().events()).orElse(List.of());
    return new MasterReport(client.cluster().view(), RunLookup.namesOnWorkers(client), events);
  }

  /** Returns empty if the request fails, so that the status of a partly failed cluster prints. */
  static <T> Optional<T> ifAnswered(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (TrainyardException e) {
      if (e.code() == ErrorCode.UPGRADE_NEEDED) {
        throw e;
      }
      LOG.atDebug().setCause(e).log("a node does not answer");
      return Optional.empty();
    }
  }

  ComputersView computers() {
    return ComputersView.of(new WorkerList(cluster.workers()));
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
        .flatMap(check -> status.faultOf(service, check).map(Enum::name).stream())
        .findFirst()
        .orElse(service.state().name());
  }

  /** A line for each worker that trains or helps, and one for many helpers of the same run. */
  List<String> activities() {
    Map<String, List<String>> workers = new LinkedHashMap<>();
    for (WorkerView worker : cluster.workers()) {
      RunProgress own = worker.run();
      String name = runNames.get(own == null ? String.valueOf(worker.helpedRunId()) : own.runId());
      if (worker.isUp() && name != null) {
        String activity = (own == null ? " helps with " : " is training ") + Words.printable(name);
        workers.computeIfAbsent(activity, any -> new ArrayList<>()).add(worker.workerId());
      }
    }
    return workers.entrySet().stream()
        .flatMap(group -> lines(group.getValue(), group.getKey()))
        .toList();
  }

  private static Stream<String> lines(List<String> workers, String activity) {
    return workers.size() <= ComputerSentences.FEW
        ? workers.stream().map(worker -> "  " + worker + activity)
        : Stream.of("  Each of " + ComputerSentences.PLAIN.names(workers) + activity);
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
    lines(cluster.lostWorkers(), ": It is not responding, and gets no runs.").forEach(lines::add);
    return lines;
  }
}
