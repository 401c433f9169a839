package io.trainyard.desktop.cluster;

import io.trainyard.contract.download.Download;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.LocalSecrets;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.Downtime;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.sharing.ComputerName;
import io.trainyard.localcluster.sharing.Guest;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.Inviter;
import io.trainyard.localcluster.sharing.JoinedCluster;
import io.trainyard.localcluster.storage.Backup;
import io.trainyard.localcluster.storage.Restore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Shares, joins, limits and backs up this computer. Most methods block. Thread-safe. */
public record LocalComputer(TrainyardHome home, Map<String, String> environment) {
  /** What the home has. Looks only at a few file names. */
  public Topology topology() {
    return HomeMode.of(home.active()).topology();
  }

  /** Whether other computers can join, now or after the next start. Looks only at file names. */
  public boolean isShared() {
    return new LocalSecrets(home).areShared();
  }

  /** Its name in the cluster that it has joined. */
  public Optional<String> guestName() throws IOException {
    return new Guest(home).cluster().map(cluster -> cluster.membership().computer());
  }

  /** The cluster that it has, or else the default one, into which the data then moves. */
  public SupervisorOptions asCluster() {
    return (topology().isCluster() ? StartIntent.HOME : StartIntent.CLUSTER).options(home, ports());
  }

  public Invitation invite() throws IOException {
    return new Inviter(home).invite();
  }

  /** Returns the name that it has got. */
  public String join(String invitation) throws IOException, InterruptedException {
    return new Guest(home)
        .join(Invitation.parse(invitation), ComputerName.ofThisComputer(environment));
  }

  public SupervisorOptions leave() throws IOException, InterruptedException {
    Guest guest = new Guest(home);
    Optional<JoinedCluster> cluster = guest.cluster();
    if (cluster.isPresent()) {
      var unused = guest.leave(cluster.get(), () -> {});
    }
    return asItIs();
  }

  /** Also replaces the secrets, which the other computers know. */
  public SupervisorOptions stopSharing() throws IOException, InterruptedException {
    return whileStopped(home, () -> new LocalSecrets(home).replace());
  }

  public SupervisorOptions limit(ThreadLimit limit) throws IOException, InterruptedException {
    return whileStopped(home.active(), () -> limit.saveIn(home.active())).withThreads(limit);
  }

  public SupervisorOptions backUp(Path file, Instant now, Download.Progress progress)
      throws IOException, InterruptedException {
    new Backup(home).check(file);
    return whileStopped(home, () -> new Backup(home).write(file, now, progress));
  }

  /** The listener receives the folder with the former data. */
  public SupervisorOptions restore(
      Path file, Instant now, Download.Progress progress, Consumer<Path> former)
      throws IOException, InterruptedException {
    Restore restore = new Restore(home, file);
    restore.unpack(progress);
    var unused = whileStopped(home, () -> former.accept(restore.replace(now)));
    // The backup may be of the other mode.
    return asItIs();
  }

  private interface FileWork {
    void run() throws IOException;
  }

  /** Returns what to start afterwards. If the work fails or is cancelled, starts it itself. */
  private SupervisorOptions whileStopped(TrainyardHome which, FileWork work)
      throws IOException, InterruptedException {
    Downtime stopped = Downtime.begin(which, () -> {});
    try (stopped) {
      work.run();
    } catch (IOException | RuntimeException e) {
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

  private SupervisorOptions asItIs() {
    return SupervisorOptions.ofHome(home.active(), ports());
  }

  RequestedPorts ports() {
    return RequestedPorts.parse(environment.getOrDefault("TRAINYARD_PORTS", ""));
  }
}
