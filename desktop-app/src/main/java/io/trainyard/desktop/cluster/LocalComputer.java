package io.trainyard.desktop.cluster;

import io.trainyard.contract.download.Download;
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

/**
 * Shares, joins, limits and backs up this computer. All but {@link #topology} block. Thread-safe.
 */
public record LocalComputer(TrainyardHome home, Map<String, String> environment) {
  /** What the home has. Looks only at a few file names. */
  public Topology topology() {
    return HomeMode.of(home.active()).topology();
  }

  /** Its name in the cluster that it has joined. */
  public Optional<String> guestName() throws IOException {
    return new Guest(home).cluster().map(cluster -> cluster.membership().computer());
  }

  /** The cluster that it has, or else the default one, into which the data then moves. */
  public SupervisorOptions asCluster() {
    return (topology().isCluster() ? StartIntent.HOME : StartIntent.CLUSTER).options(home, ports());
  }

  public Inviter.Offer invite() throws IOException {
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
    try (Downtime stopped = Downtime.begin(home, () -> {})) {
      new LocalSecrets(home).replace();
      return stopped.likeBefore().orElseGet(this::asItIs);
    }
  }

  public SupervisorOptions limit(ThreadLimit limit) throws IOException, InterruptedException {
    try (Downtime stopped = Downtime.begin(home.active(), () -> {})) {
      limit.saveIn(home.active());
      return stopped.likeBefore().orElseGet(this::asItIs).withThreads(limit);
    }
  }

  public SupervisorOptions backUp(Path file, Instant now, Download.Progress progress)
      throws IOException, InterruptedException {
    new Backup(home).check(file);
    try (Downtime stopped = Downtime.begin(home, () -> {})) {
      new Backup(home).write(file, now, progress);
      return stopped.likeBefore().orElseGet(this::asItIs);
    }
  }

  /** The listener receives the folder with the former data. */
  public SupervisorOptions restore(
      Path file, Instant now, Download.Progress progress, Consumer<Path> former)
      throws IOException, InterruptedException {
    Restore restore = new Restore(home, file);
    restore.unpack(progress);
    Downtime stopped = Downtime.begin(home, () -> {});
    try (stopped) {
      former.accept(restore.replace(now));
    }
    return asItIs();
  }

  private SupervisorOptions asItIs() {
    return SupervisorOptions.ofHome(home.active(), ports());
  }

  RequestedPorts ports() {
    return RequestedPorts.parse(environment.getOrDefault("TRAINYARD_PORTS", ""));
  }
}
