package io.trainyard.localcluster.running;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.launch.LaunchSpecFactory;
import io.trainyard.localcluster.launch.LocalClusterConfig;
import io.trainyard.localcluster.mode.MoveCommit;
import io.trainyard.localcluster.mode.MoveProgress;
import io.trainyard.localcluster.process.LaunchSpec;
import io.trainyard.localcluster.process.StartedProcessesFile;
import io.trainyard.localcluster.supervise.StartFailure;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Moves the data of a home between the embedded mode and a local cluster. It builds and audits a
 * copy beside the source, which stays untouched until {@link MoveCommit}. For one use.
 */
public final class DataMove {
  private static final Service MASTER = new Service(ServiceKind.MASTER, 1);
  private static final Pattern PROGRESS = Pattern.compile("move (copy|audit) (\\d{1,3})");
  private static final String NOTE = "note ";
  private static final String FAILED = "failed ";

  private final TrainyardHome home;
  private final Topology from;
  private final Topology to;
  private final Listener listener;
  private final CompletableFuture<Void> cancelled;
  private final LocalClusterFolder source;
  private final LocalClusterFolder copy;
  private Optional<String> reportedFailure = Optional.empty();

  /** Whether the copy lacks something that the source has. */
  private boolean leftOut;

  /** Called on the thread of {@link #run}. */
  public interface Listener {
    void progress(MoveProgress progress);

    void note(String sentence);
  }

  /**
   * @param cancelled ends the move early when it completes
   */
  public DataMove(
      TrainyardHome home,
      Topology from,
      Topology to,
      Listener listener,
      CompletableFuture<Void> cancelled) {
    this.home = home;
    this.from = from;
    this.to = to;
    this.listener = listener;
    this.cancelled = cancelled;
    this.source = LocalClusterFolder.of(home, from);
    this.copy = LocalClusterFolder.ofMove(home);
  }

  /**
   * Returns once the target is the home's data, and no process of the move is left.
   *
   * @throws LocalClusterException if it failed or was cancelled; the source is then intact
   */
  public void run(Installation installation) throws IOException, InterruptedException {
    LockFile lock = home.lockCluster();
    try (lock) {
      report(MoveProgress.Step.PREPARE);
      LocalCluster.recover(home);
      try {
        build(installation);
      } catch (IOException | LocalClusterException e) {
        // The disk may be full. The logs stay until the next start.
        PatientFiles.deleteTree(copy.data());
        throw failed(e);
      }
      commit();
    }
  }

  /** Keeps the source if anything was left out, so that the user can still repair that. */
  private void commit() throws IOException {
    String kept = leftOut ? source.aside(Clock.systemUTC()).getFileName().toString() : null;
    new MoveCommit(from.name(), to.name(), kept).commit(home);
    listener.note(
        "The data has moved from " + from.description() + " to " + to.description() + ".");
    if (kept != null) {
      listener.note("The source stays in " + home.folder().resolve(kept) + " until you delete it.");
    }
  }

  private LocalClusterException failed(Exception cause) {
    return new LocalClusterException(
        "The data could not be moved. %s It stays in %s, which `trainyard --cluster %s start` starts."
            .formatted(
                cause instanceof LocalClusterException ? cause.getMessage() : cause + ".",
                from.description(),
                from.isEmbedded() ? "embedded" : "box"),
        cause);
  }

  private void build(Installation installation) throws IOException, InterruptedException {
    var _ = copy.prepare(DataLayoutFingerprint.of(to), Clock.systemUTC());
    copy.takeClusterIdOf(source);
    ClusterCertificate.copySharing(source, copy);
    boolean toCluster = to.isCluster();
    LocalCluster services =
        LocalCluster.startForMove(
            home, toCluster ? copy : source, toCluster ? to : from, installation);
    try (services) {
      awaitReady(services);
      copyAndAudit(services.workers().config(), toCluster ? source : copy);
      report(MoveProgress.Step.COMMIT);
    }
    // The data that the audit has read may have been only in the services' memory.
    if (toCluster && services.abruptEnd().isPresent()) {
      throw new LocalClusterException(services.abruptEnd().get() + "; see " + copy.logs() + ".");
    }
    // Uploads that wait for the user's choices, and the history of the cluster, are files of the
    // master.
    for (String name : List.of("staging", "monitor")) {
      FileTree.copy(source.data(MASTER).resolve(name), copy.data(MASTER).resolve(name));
    }
  }

  private void awaitReady(LocalCluster services) {
    CompletableFuture<Optional<StartFailure>> outcome = services.supervisor().outcome();
    CompletableFuture.anyOf(outcome, cancelled).join();
    checkNotCancelled();
    Optional<StartFailure> failure = outcome.join();
    if (failure.isPresent()) {
      throw new LocalClusterException(failure.get().message());
    }
  }

  private void copyAndAudit(LocalClusterConfig cluster, LocalClusterFolder embedded)
      throws IOException, InterruptedException {
    report(MoveProgress.Step.COPY);
    LaunchSpec launchSpec = new LaunchSpecFactory(cluster, System.getenv()).createMove(embedded);
    Process process = launchSpec.builder().start();
    try (BufferedReader lines = process.inputReader(UTF_8);
        Writer log = Files.newBufferedWriter(launchSpec.log())) {
      new StartedProcessesFile(embedded.startedProcessesFile()).started("move", process.pid());
      var _ = cancelled.thenRun(process.toHandle()::destroyForcibly);
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        readOutput(line);
        log.append(line).append('\n').flush();
      }
      process.waitFor();
    } finally {
      process.destroyForcibly().waitFor();
      PatientFiles.delete(embedded.startedProcessesFile());
    }
    checkNotCancelled();
    if (process.exitValue() != 0) {
      String exit = "The program that copies it ended with exit code " + process.exitValue() + ".";
      throw new LocalClusterException(
          reportedFailure.orElse(exit) + " See " + launchSpec.log() + ".");
    }
  }

  private void checkNotCancelled() {
    if (cancelled.isDone()) {
      throw new LocalClusterException("The move was stopped.");
    }
  }

  private void report(MoveProgress.Step step) {
    listener.progress(new MoveProgress(from.name(), step, 0));
  }

  /** Reads a line of the process that copies the data, and ignores its log lines. */
  private void readOutput(String line) {
    Matcher progress = PROGRESS.matcher(line);
    if (progress.matches()) {
      MoveProgress.Step step =
          MoveProgress.Step.valueOf(progress.group(1).toUpperCase(Locale.ROOT));
      listener.progress(new MoveProgress(from.name(), step, Integer.parseInt(progress.group(2))));
    } else if (line.startsWith(NOTE)) {
      leftOut = true;
      listener.note(line.substring(NOTE.length()));
    } else if (line.startsWith(FAILED)) {
      reportedFailure = Optional.of(line.substring(FAILED.length()));
    }
  }
}
