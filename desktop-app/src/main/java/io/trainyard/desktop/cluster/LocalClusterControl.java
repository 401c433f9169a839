package io.trainyard.desktop.cluster;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.InterruptedWork;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.LocalStart;
import io.trainyard.localcluster.control.StartFailedException;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.join.Guest;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.mode.StartPlan;
import io.trainyard.localcluster.sharing.ComputerName;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.system.download.Download;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, changes and stops the embedded mode or the local cluster through its supervisor. Its
 * calls block, so use it in tasks. Thread-safe.
 */
public final class LocalClusterControl {
  private static final int LAUNCH_SECONDS = 20;

  private final TrainyardHome home;
  private final Map<String, String> environment;
  private final BlockingQueue<String> notes = new LinkedBlockingQueue<>();

  /** Counts down when the supervisor that was launched last answers; null before a launch. */
  private volatile @Nullable CountDownLatch launch;

  private volatile @Nullable Boolean stopOnLeaving;
  private boolean left;

  public LocalClusterControl(TrainyardHome home, Map<String, String> environment) {
    this.home = home;
    this.environment = Map.copyOf(environment);
  }

  /** Returns the supervisor of this computer's own cluster, or of its workers in a joined one. */
  private SupervisorClient supervisor() {
    return new SupervisorClient(home.active());
  }

  public LocalComputer computer() {
    return new LocalComputer(home, environment, notes::add);
  }

  /** Ends an interrupted backup, restore or move, before the window decides what to start. */
  public void settleInterruptedWork() {
    try {
      var _ = new InterruptedWork(home, notes::add).settleIfIdle();
    } catch (IOException | LocalClusterException e) {
      notes.add(String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns and forgets the sentences about the data that the user has not seen yet. */
  public List<String> takeNotes() {
    List<String> taken = new ArrayList<>();
    notes.drainTo(taken);
    return taken;
  }

  /** Returns nothing while the local cluster is stopped. */
  public Optional<LocalClusterStatus> status() throws IOException {
    return supervisor().status();
  }

  /** Whether the window starts this home without a question. Looks only at a few file names. */
  public boolean startsUnasked() {
    return !computer().isRemote()
        && chosen() != StartIntent.CLUSTER
        && HomeMode.of(home.active()).topology().isEmbedded();
  }

  /** Returns the mode that the option {@code --cluster} of the command line chose. */
  private StartIntent chosen() {
    return switch (ClusterKind.chosenIn(environment).orElse(ClusterKind.COMPOSE)) {
      case BOX -> StartIntent.CLUSTER;
      case EMBEDDED -> StartIntent.EMBEDDED;
      case COMPOSE -> StartIntent.HOME;
    };
  }

  /** Starts the embedded mode before there is a window, if this home has that mode. */
  public void startEarly() {
    try {
      if (startsUnasked()) {
        var _ = start(StartIntent.HOME, (bytes, of) -> {}, status -> {});
      }
    } catch (IOException | LocalClusterException e) {
      log().atDebug().setCause(e).log("The early start failed; the window will say why");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns when the wanted mode is ready. An interrupt does not stop the start.
   *
   * @param onJavaDownload is called only if this computer lacks the Java for Cassandra
   * @param onStatus receives each status on this thread
   * @throws LocalClusterException with a sentence for users if the start failed
   */
  public LocalClusterStatus start(
      StartIntent intent, Download.Progress onJavaDownload, Consumer<LocalClusterStatus> onStatus)
      throws IOException, InterruptedException {
    StartIntent wanted = intent == StartIntent.HOME ? chosen() : intent;
    return start(wanted.options(home.active(), computer().ports()), onJavaDownload, onStatus);
  }

  /** Starts with these options, and returns when Trainyard is ready. */
  public LocalClusterStatus start(
      SupervisorOptions wanted,
      Download.Progress onJavaDownload,
      Consumer<LocalClusterStatus> onStatus)
      throws IOException, InterruptedException {
    StartListener listener = new StartListener(onJavaDownload, onStatus);
    try {
      return new LocalStart(wanted, environment, listener).awaitReady(Map.of());
    } catch (StartFailedException e) {
      throw new LocalClusterException(e.getMessage() + "\n" + String.join("\n", e.excerpt()), e);
    } finally {
      listener.answered.countDown();
    }
  }

  private final class StartListener implements LocalStart.Listener {
    private final CountDownLatch answered = new CountDownLatch(1);
    private final Download.Progress onJavaDownload;
    private final Consumer<LocalClusterStatus> onStatus;

    StartListener(Download.Progress onJavaDownload, Consumer<LocalClusterStatus> onStatus) {
      this.onJavaDownload = onJavaDownload;
      this.onStatus = onStatus;
    }

    @Override
    public void downloadingJava(long bytes, long of) {
      onJavaDownload.received(bytes, of);
    }

    @Override
    public void note(String sentence) {
      notes.add(sentence);
    }

    @Override
    public void launching(StartPlan plan) {
      synchronized (LocalClusterControl.this) {
        if (left) {
          throw new LocalClusterException("The window has been closed.");
        }
        launch = answered;
      }
    }

    @Override
    public void status(LocalClusterStatus now) {
      answered.countDown();
      onStatus.accept(now);
    }
  }

  /** Finds out who still needs the services that this window has started. */
  public LocalUse use() throws IOException, InterruptedException {
    Optional<LocalClusterStatus> own = ownStatus();
    if (own.isEmpty()) {
      return LocalUse.NOT_OURS;
    } else if (own.get().phase() == LocalClusterPhase.STARTING) {
      // Runs that were active before a move go on after it.
      return own.get().move().isPresent() ? LocalUse.MOVING : LocalUse.IDLE;
    }
    return new ActiveClusterFinder(home, "")
        .findLocalCluster()
        .map(address -> LocalUse.of(address.client()))
        .orElse(LocalUse.UNKNOWN);
  }

  /** Returns the status if this window started the services, and no other computer uses them. */
  private Optional<LocalClusterStatus> ownStatus() throws IOException, InterruptedException {
    CountDownLatch latest = launch;
    if (latest == null) {
      return Optional.empty();
    }
    var _ = latest.await(LAUNCH_SECONDS, TimeUnit.SECONDS);
    return status()
        .filter(now -> now.wasStartedByThisProcess() && now.phase().isAlive() && !isJoined(now))
        .filter(now ->
            now.services().stream().noneMatch(service -> service.kind() == ServiceKind.GATEWAY));
  }

  /** Whether it only has workers for the cluster of another computer. */
  public static boolean isJoined(LocalClusterStatus status) {
    return status.topology().equals(Topology.joined(0).name());
  }

  /** Sets the user's answer, which {@link #leave} carries out. */
  public void stopOnLeaving(boolean stop) {
    stopOnLeaving = stop;
  }

  /**
   * Stops what this window has started, if the user has said so or nobody needs it. Asks nothing,
   * does not wait for the end, and does nothing the second time.
   */
  public void leave() {
    synchronized (this) {
      if (left) {
        return;
      }
      left = true;
    }
    try {
      Boolean answer = stopOnLeaving;
      if (answer == null ? use() == LocalUse.IDLE : answer && ownStatus().isPresent()) {
        new LocalClusterShutdown(supervisor()).requestShutdown();
      }
    } catch (IOException | LocalClusterException e) {
      log().atWarn().setCause(e).log("The services keep running; `trainyard down` stops them");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The logger is no field, because the main thread must not wait for the logging to start. */
  private static Logger log() {
    return LoggerFactory.getLogger(LocalClusterControl.class);
  }

  /** Joins a cluster. Without lending, this computer then needs no services of its own. */
  public String join(String invitation) throws IOException, InterruptedException {
    String name =
        new Guest(home)
            .join(Invitation.parse(invitation), ComputerName.ofThisComputer(environment));
    if (computer().isRemote() && use() == LocalUse.IDLE) {
      stop();
    }
    return name;
  }

  /** Starts another worker; returns before it is ready. */
  public void addWorker() throws IOException {
    supervisor().addWorker();
  }

  /** Asks a worker to hand over its run and stop; returns before it stops. */
  public void removeWorker(String name) throws IOException {
    supervisor().removeWorker(name);
  }

  /** Stops the cluster and waits for its end. Active runs continue after the next start. */
  public void stop() throws IOException, InterruptedException {
    new LocalClusterShutdown(supervisor()).shutDown();
  }
}
