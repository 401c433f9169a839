package io.trainyard.cli.cluster;

import static io.trainyard.cli.cluster.MasterReport.ifAnswered;

import io.trainyard.cli.compose.ComposeCluster;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.PersonText;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.team.Person;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.compose.ComposeContainer;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

@Command(name = "status", mixinStandardHelpOptions = true)
public final class StatusCommand extends ProcessCommand {
  /** This is longer than a master needs to answer while a service hangs. */
  private static final Duration HEALTH_LIMIT = Duration.ofSeconds(5);

  private static final Duration WORKER_LIMIT = Duration.ofSeconds(2);
  private static final Duration REPORT_LIMIT = Duration.ofSeconds(15);

  private static final String UNREACHABLE =
      "The other computer does not answer: it is off, shares no longer, or has removed this one."
          + " `trainyard leave` stops these workers for good.";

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
    if (cluster.remote().isPresent()) {
      return remote();
    }
    TrainyardHome home = console.home();
    Optional<LocalClusterStatus> status = new SupervisorClient(home).status();
    Map<String, String> runs =
        currentRuns(status.map(LocalClusterStatus::services).orElse(List.of()));
    Optional<URI> master = status.flatMap(StatusCommand::master);
    Optional<Health> health = master.flatMap(StatusCommand::health);
    Optional<MasterReport> report =
        health.flatMap(
            known -> ifAnswered(() -> MasterReport.of(node(master.get(), REPORT_LIMIT))));
    if (json) {
      console.print(Json.text(ClusterStatusJson.of(status, runs, health, report)));
    } else if (report.isPresent()) {
      print(status.orElseThrow(), report.get());
      boolean host = !cluster.token().startsWith(Person.TOKEN_PREFIX);
      Optional<Person> you = host ? Optional.empty() : ifAnswered(cluster.client().people()::me);
      you.map(PersonText::you).ifPresent(console::print);
      printDetails(report.get(), host ? Person.HOST : you.map(Person::name).orElse(null));
    } else if (status.isPresent()) {
      new LocalClusterStatusPrinter(console).print(status.get(), true);
      runs.forEach((worker, run) -> console.print("  " + worker + " is training run " + run));
      print(health);
      if (health.isEmpty() && LocalClusterStatusPrinter.isJoined(status.get())) {
        console.print(UNREACHABLE);
      }
    } else {
      console.print(LocalClusterAccess.notRunning(home));
    }
    return status.isPresent() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  /** Run ids by worker name, without workers that are idle or do not answer. */
  private Map<String, String> currentRuns(List<ServiceStatus> services) {
    Map<String, String> runs = new ConcurrentSkipListMap<>();
    services.parallelStream()
        .filter(service -> service.isUp() && service.kind() == ServiceKind.WORKER)
        .forEach(worker ->
            ifAnswered(node(URI.create(worker.address()), WORKER_LIMIT).cluster()::status)
                .map(WorkerView::run)
                .ifPresent(run -> runs.put(worker.name(), run.runId())));
    return runs;
  }

  private TrainyardClient node(URI address, Duration limit) {
    ClientConfig config = new ClientConfig(List.of(address), cluster.token(), limit, limit, null);
    return TrainyardClient.ofOwnCluster(config, console.home().tokenFile());
  }

  private static Optional<Health> health(URI master) {
    ClientConfig config = new ClientConfig(List.of(master), "", HEALTH_LIMIT, HEALTH_LIMIT, null);
    return ifAnswered(new TrainyardClient(config).cluster()::health);
  }

  /** Describes the cluster of another computer, for which no process runs here. */
  int remote() {
    TrainyardClient client = cluster.client();
    Person you = client.people().me();
    MasterReport report = MasterReport.of(client);
    if (json) {
      console.print(Json.text(new Remote(client.master(), you, report.cluster(), report.events())));
    } else {
      console.print(
          "This computer uses the cluster at %s, and runs nothing for it."
              .formatted(client.master().getAuthority()));
      console.print(PersonText.you(you));
      report.activities().forEach(console::print);
      printDetails(report, you.name());
    }
    return ExitCode.OK;
  }

  private record Remote(URI address, Person you, ClusterView remote, List<ClusterEvent> events) {}

  private void printDetails(MasterReport report, @Nullable String me) {
    report.computers().lines(me).forEach(console::print);
    report.problems().forEach(console::print);
    report.eventLines(Clock.system(ZoneId.systemDefault())).forEach(console::print);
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
    health.ifPresent(
        now -> MasterReport.describe(now.status(), now.dependencies()).forEach(console::print));
  }

  private int containers() throws Exception {
    ComposeCluster containers = new ComposeCluster(console);
    List<ComposeContainer> found = containers.containers();
    Optional<Health> health =
        found.stream().anyMatch(c -> c.service().equals("master") && c.isReady())
            ? health(containers.folder().addresses().get(0))
            : Optional.empty();
    if (json) {
      console.print(Json.text(ClusterStatusJson.of(found, health)));
    } else if (found.isEmpty()) {
      console.print(
          "The cluster in containers is not running; start it with `trainyard up --compose`.");
    } else {
      containers.print(found);
      print(health);
      if (health.filter(now -> now.status() == Health.State.UP).isPresent()) {
        new UnlistedDataNotice(console).print(containers.client());
      }
    }
    return found.isEmpty() ? ExitCode.SOFTWARE : ExitCode.OK;
  }
}
