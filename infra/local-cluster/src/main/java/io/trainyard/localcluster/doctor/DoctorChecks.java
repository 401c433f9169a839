package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.CassandraJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.JavaDownload;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.launch.NativeCheckLaunchConfig;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.mode.NetworkDrive;
import io.trainyard.localcluster.port.PortAvailability;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.system.converter.ConverterProgram;
import io.trainyard.system.converter.SearchPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs all checks of this computer in the order of the report. For one thread. */
public final class DoctorChecks {
  private final Map<String, String> environment;
  private final @Nullable ClusterKind chosen;
  private final boolean hasScreen;
  private final Consumer<DoctorFinding> listener;
  private final List<DoctorFinding> findings = new ArrayList<>();

  /**
   * @param environment variables of the user
   * @param chosen null for whatever the home has
   * @param hasScreen whether the environment names a display
   * @param listener receives each finding at once
   */
  public DoctorChecks(
      Map<String, String> environment,
      @Nullable ClusterKind chosen,
      boolean hasScreen,
      Consumer<DoctorFinding> listener) {
    this.environment = environment;
    this.chosen = chosen;
    this.hasScreen = hasScreen;
    this.listener = listener;
  }

  /**
   * Returns all findings.
   *
   * @param network whether to try the downloads even without a proxy
   */
  public List<DoctorFinding> examine(boolean network) throws InterruptedException {
    report(ProgramChecks.java());
    Optional<TrainyardHome> home = home();
    boolean embedded = home.filter(this::isEmbedded).isPresent();
    if (home.isPresent()) {
      report(runCheck(HomeFolderCheck.NAME, () -> folder(home.get(), embedded)));
      examine(home.get(), Installation.find(), embedded);
    }
    report(
        new DownloadsCheck(environment, embedded ? Optional.empty() : neededJava())
            .examine(network));
    return findings;
  }

  /** In the embedded mode, it is no failure if something that only a cluster needs is missing. */
  private boolean isEmbedded(TrainyardHome home) {
    return chosen == null
        ? HomeMode.of(home).topology().isEmbedded()
        : chosen == ClusterKind.EMBEDDED;
  }

  private static DoctorFinding folder(TrainyardHome home, boolean embedded) throws IOException {
    return embedded && NetworkDrive.holds(home.folder())
        ? HomeFolderCheck.unusable(
            home.folder() + " is on a network drive, where the embedded mode cannot keep data")
        : new HomeFolderCheck(home).examine();
  }

  private Optional<JavaDownload> neededJava() {
    return !SystemRequirements.isWindows() && CassandraJava.ofThisMachine().find().isEmpty()
        ? Optional.of(JavaDownload.ofThisMachine(environment))
        : Optional.empty();
  }

  /** Returns empty if the Trainyard folder is not usable; the other checks need it. */
  private Optional<TrainyardHome> home() {
    try {
      return Optional.of(TrainyardHome.open(environment).active());
    } catch (LocalClusterException e) {
      report(HomeFolderCheck.unusable(String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  private void examine(TrainyardHome home, Installation installation, boolean embedded)
      throws InterruptedException {
    // This check must run before other processes start. A child process inherits the file that is
    // open for unpacking, and the system does not run a file that is open for writing.
    DoctorFinding redis =
        !SystemRequirements.isWindows()
            ? ProgramChecks.redis(home, installation, SearchPath.of(environment), embedded)
            : DoctorFinding.ok(ProgramChecks.REDIS, "Only a local cluster needs Redis");
    ExecutorService trials = Executors.newFixedThreadPool(2);
    try {
      Future<List<DoctorFinding>> libraries = trials.submit(() -> libraries(home, installation));
      Future<DoctorFinding> screen =
          trials.submit(() -> runCheck(DisplayCheck.NAME, () -> screen(installation)));
      Optional<LocalClusterStatus> cluster = cluster(home);
      report(SystemLimitChecks.diskSpace(home.folder()));
      if (embedded && HomeMode.of(home).hasData(Topology.embedded())) {
        report(runCheck(DatabaseCheck.NAME, new DatabaseCheck(home, installation)::examine));
      }
      report(
          runCheck(
              MemoryCheck.NAME, () -> MemoryCheck.ofThisComputer().examine(cluster, embedded)));
      report(SystemLimitChecks.openFiles());
      report(runCheck(PortsCheck.NAME, () -> ports().examine(cluster, embedded)));
      report(redis);
      report(runCheck(ProgramChecks.PHOTOS, ProgramChecks::photos));
      report(
          runCheck(ProgramChecks.SOUNDS, () -> ProgramChecks.sounds(ConverterProgram.SEARCH_PATH)));
      report(new MnistSourceCheck(variable(MnistSourceCheck.VARIABLE), home.mnist()).examine());
      report(runCheck(SupportedClustersCheck.NAME, () -> clusters(cluster, embedded)));
      libraries.get().forEach(this::report);
      report(screen.get());
    } catch (ExecutionException e) {
      throw new IllegalStateException("a check of this computer failed", e);
    } finally {
      trials.shutdownNow();
    }
  }

  private static List<DoctorFinding> libraries(TrainyardHome home, Installation installation) {
    try {
      return new NativeLibrariesCheck(new NativeCheckLaunchConfig(home, installation)).examine();
    } catch (IOException | LocalClusterException e) {
      return List.of(
          DoctorFinding.fails(NativeLibrariesCheck.NAME, String.valueOf(e.getMessage()), null));
    }
  }

  private DoctorFinding screen(Installation installation) throws IOException {
    return hasScreen
        ? new DisplayCheck(installation, variable("DISPLAY")).examine()
        : DisplayCheck.none();
  }

  private PortsCheck ports() {
    RequestedPorts request = RequestedPorts.parse(variable("TRAINYARD_PORTS"));
    return new PortsCheck(PortAvailability.ofThisMachine(), PortOwnerFinder::of, request);
  }

  private DoctorFinding clusters(Optional<LocalClusterStatus> cluster, boolean embedded)
      throws IOException {
    String system = System.getProperty("os.name");
    return new SupportedClustersCheck(system, DockerStatus.ofThisComputer())
        .examine(cluster, embedded ? ClusterKind.EMBEDDED : chosen);
  }

  private Optional<LocalClusterStatus> cluster(TrainyardHome home) {
    try {
      return new SupervisorClient(home).status().filter(status -> status.phase().isAlive());
    } catch (IOException | LocalClusterException e) {
      report(
          DoctorFinding.warning(
              "Box", "The local cluster runs but does not answer", "trainyard down"));
      return Optional.empty();
    }
  }

  private String variable(String variable) {
    return environment.getOrDefault(variable, "");
  }

  private void report(DoctorFinding finding) {
    findings.add(finding);
    listener.accept(finding);
  }

  private interface Check {
    DoctorFinding examine() throws IOException;
  }

  /** A check that cannot run counts as failed. */
  private static DoctorFinding runCheck(String check, Check action) {
    try {
      return action.examine();
    } catch (IOException | LocalClusterException e) {
      return DoctorFinding.fails(check, String.valueOf(e.getMessage()), null);
    }
  }
}
