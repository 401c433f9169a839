package io.trainyard.cli.cluster;

import io.trainyard.cli.compose.ComposeCluster;
import io.trainyard.cli.compose.ComposeClusterAccess;
import io.trainyard.cli.terminal.Console;
import io.trainyard.client.http.OwnPortCheck;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.compose.ComposeContainer;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

@Command(name = "status", mixinStandardHelpOptions = true)
public final class StatusCommand extends ProcessCommand {
  @Option(names = "--json")
  private boolean json;

  @Option(names = "--compose")
  private boolean compose;

  public StatusCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws Exception {
    if (compose || cluster.isCompose()) {
      return containers();
    }
    TrainyardHome home = console.home();
    Optional<LocalClusterStatus> status = new SupervisorClient(home).status();
    Map<String, String> runs =
        status.isEmpty()
            ? Map.of()
            : new WorkerRunsClient(
                    home.token(), OwnPortCheck.of(home.tokenFile()), Duration.ofSeconds(2))
                .currentRuns(status.get().services());
    Optional<URI> master = status.flatMap(StatusCommand::master);
    Optional<Health> health = master.flatMap(MasterHealthClient::fetch);
    Optional<MasterReport> report =
        health.isEmpty() ? Optional.empty() : MasterReport.fetch(master.get(), home);
    Optional<ComputersView> computers =
        report.map(known -> ComputersView.of(new WorkerList(known.cluster().workers())));
    if (json) {
      console.print(
          Json.text(
              ClusterStatusJson.of(status, runs)
                  .withHealth(health)
                  .withComputers(computers, report.map(MasterReport::events))));
    } else if (report.isPresent()) {
      print(status.orElseThrow(), report.get());
      computers.ifPresent(view -> view.lines().forEach(console::print));
      report.get().problems().forEach(console::print);
      report.get().eventLines(Clock.system(ZoneId.systemDefault())).forEach(console::print);
    } else if (status.isPresent()) {
      new LocalClusterStatusPrinter(console).print(status.get(), true);
      runs.forEach((worker, run) -> console.print("  " + worker + " is training run " + run));
      print(health);
    } else {
      console.print(LocalClusterAccess.notRunning(home));
    }
    return status.isPresent() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private void print(LocalClusterStatus status, MasterReport report) throws IOException {
    boolean well = report.cluster().overallState() == Health.State.UP;
    new LocalClusterStatusPrinter(console, service -> report.state(status, service))
        .print(status, well ? "running" : "running with problems");
    report.activities().forEach(console::print);
    if (well) {
      new UnlistedDataNotice(console).print(status);
    }
  }

  /** The master, or the way to it from a computer that has joined the cluster of another one. */
  private static Optional<URI> master(LocalClusterStatus status) {
    Set<ServiceKind> kinds = Set.of(ServiceKind.MASTER, ServiceKind.TUNNEL);
    return status.services().stream()
        .filter(service -> kinds.contains(service.kind()) && service.isUp())
        .findFirst()
        .map(master -> URI.create(master.address()));
  }

  /** Prints problems only: a cluster can be DEGRADED although all of its processes run. */
  private void print(Optional<Health> health) {
    health.map(MasterHealthClient::describe).ifPresent(lines -> lines.forEach(console::print));
  }

  private int containers() throws Exception {
    ComposeCluster containers = new ComposeCluster(console);
    List<ComposeContainer> found = containers.containers();
    Optional<Health> health =
        found.stream().anyMatch(c -> c.service().equals("master") && c.isReady())
            ? MasterHealthClient.fetch(containers.folder().addresses().get(0))
            : Optional.empty();
    if (json) {
      console.print(Json.text(ClusterStatusJson.of(found).withHealth(health)));
    } else if (found.isEmpty()) {
      console.print(
          "The cluster in containers is not running; start it with `trainyard up --compose`.");
    } else {
      containers.print(found);
      print(health);
      if (health.filter(now -> now.status() == Health.State.UP).isPresent()) {
        new UnlistedDataNotice(console).print(new ComposeClusterAccess(console).client());
      }
    }
    return found.isEmpty() ? ExitCode.SOFTWARE : ExitCode.OK;
  }
}
