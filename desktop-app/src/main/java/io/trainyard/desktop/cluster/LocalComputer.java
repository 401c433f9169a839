package io.trainyard.desktop.cluster;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.certificate.LocalSecrets;
import io.trainyard.localcluster.compose.ComposeFolder;
import io.trainyard.localcluster.compose.ComposeTool;
import io.trainyard.localcluster.control.Downtime;
import io.trainyard.localcluster.control.RunningScripts;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.join.ComposeSharing;
import io.trainyard.localcluster.join.Guest;
import io.trainyard.localcluster.join.Inviter;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.sharing.JoinedCluster;
import io.trainyard.localcluster.storage.Backup;
import io.trainyard.localcluster.storage.Job;
import io.trainyard.localcluster.storage.Restore;
import io.trainyard.localcluster.storage.RestoreCommit;
import io.trainyard.system.download.Download;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.script.queue.Bubblewrap;
import io.trainyard.system.script.queue.ScriptPermission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Shares, joins, limits and backs up this computer. Most methods block. Thread-safe.
 *
 * @param notes receives sentences about the data, for the user
 */
public record LocalComputer(
    TrainyardHome home, Map<String, String> environment, Consumer<String> notes) {
  /** Returns the mode and size of Trainyard in this home. It looks only at a few file names. */
  public Topology topology() {
    return HomeMode.of(home.active()).topology();
  }

  /** Whether other computers can join, now or after the next start. Looks only at file names. */
  public boolean isShared() {
    return new LocalSecrets(home).areShared();
  }

  /** Returns the name of this computer in the cluster that it has joined. */
  public Optional<String> guestName() throws IOException {
    return new Guest(home).cluster().map(cluster -> cluster.membership().computer());
  }

  /** Returns the options to start a cluster. Data of the embedded mode then moves into it. */
  public SupervisorOptions asCluster() {
    return (topology().isCluster() ? StartIntent.HOME : StartIntent.CLUSTER).options(home, ports());
  }

  /** Whether it uses another computer's cluster without lending. Looks only at a file name. */
  public boolean isRemote() {
    return Files.exists(home.remoteClusterFile());
  }

  /** Whose scripts it runs, in the cluster to which it belongs now. */
  public ScriptPermission scripts() throws IOException {
    return ScriptPermission.read(home.active().folder());
  }

  public void saveScripts(ScriptPermission permission) throws IOException {
    PrivateFile.write(ScriptPermission.file(home.active().folder()), permission.text());
  }

  public boolean hasSandbox() {
    try {
      var _ = Bubblewrap.find(environment);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  public Inviter inviter(boolean ofContainers) {
    return new Inviter(home, ofContainers ? containers() : null);
  }

  public ComposeSharing containers() {
    return new ComposeSharing(composeFolder(), ComposeTool.in(composeFolder(), environment));
  }

  /** Looks only at files. */
  public boolean sharesContainers() {
    return composeFolder().isShared();
  }

  private ComposeFolder composeFolder() {
    return ComposeFolder.find(environment, home.composeSecrets());
  }

  public SupervisorOptions leave() throws IOException, InterruptedException {
    Guest guest = new Guest(home);
    Optional<JoinedCluster> cluster = guest.cluster();
    if (cluster.isPresent()) {
      var _ = guest.leave(cluster.get(), () -> {});
    }
    guest.leaveRemote();
    return asItIs();
  }

  /** Stops sharing by replacing the secrets that the other computers know. */
  public SupervisorOptions stopSharing() throws IOException, InterruptedException {
    return whileStopped(home, () -> new LocalSecrets(home).replace());
  }

  public SupervisorOptions limit(ThreadLimit limit) throws IOException, InterruptedException {
    LockFile noScripts = new RunningScripts(home.active()).requireNone();
    try (noScripts) {
      return whileStopped(home.active(), () -> limit.saveIn(home.active())).withThreads(limit);
    }
  }

  public SupervisorOptions backUp(Path file, Instant now, Download.Progress progress)
      throws IOException, InterruptedException {
    new Backup(home).check(file);
    Job job = new Backup(home).job(file, now, progress, notes);
    LockFile noScripts = new RunningScripts(home).requireNone();
    try (noScripts) {
      return inDowntime(home, downtime -> downtime.run(job));
    }
  }

  /** Restores a backup. {@code former} receives the folder that keeps the former data. */
  public SupervisorOptions restore(
      Path file, Instant now, Download.Progress progress, Consumer<Path> former)
      throws IOException, InterruptedException {
    Job job = new Restore(home, file).job(now, progress);
    SupervisorOptions next = inDowntime(home, downtime -> downtime.run(job));
    former.accept(((RestoreCommit) job.commit()).formerIn(home));
    return next;
  }

  private SupervisorOptions whileStopped(TrainyardHome which, Job.Step work)
      throws IOException, InterruptedException {
    return inDowntime(
        which,
        downtime -> {
          downtime.stop();
          work.run();
        });
  }

  private interface Work {
    void run(Downtime downtime) throws IOException, InterruptedException;
  }

  /** Returns what to start afterwards. If the work fails or is cancelled, restarts Trainyard. */
  private SupervisorOptions inDowntime(TrainyardHome which, Work work)
      throws IOException, InterruptedException {
    Downtime stopped = new Downtime(which, () -> {}, notes);
    try (stopped) {
      work.run(stopped);
    } catch (IOException | InterruptedException | RuntimeException e) {
      stopped.likeBefore().ifPresent(before -> startAfter(e, before));
      throw e;
    }
    return stopped.likeBefore().orElseGet(this::asItIs);
  }

  private void startAfter(Exception failure, SupervisorOptions before) {
    boolean cancelled = Thread.interrupted();
    try {
      new LocalClusterControl(home, environment).start(before, (done, total) -> {}, status -> {});
    } catch (IOException | LocalClusterException e) {
      failure.addSuppressed(e);
    } catch (InterruptedException e) {
      cancelled = true;
    }
    if (cancelled) {
      Thread.currentThread().interrupt();
    }
  }

  public SupervisorOptions asItIs() {
    return SupervisorOptions.ofHome(home.active(), ports());
  }

  RequestedPorts ports() {
    return RequestedPorts.parse(environment.getOrDefault("TRAINYARD_PORTS", ""));
  }
}
