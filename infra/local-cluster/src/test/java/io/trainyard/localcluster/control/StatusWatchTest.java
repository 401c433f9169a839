package io.trainyard.localcluster.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.process.ProcessIdentity;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class StatusWatchTest {
  /** The longest that the server holds a request. */
  private static final Duration LONG = Duration.ofSeconds(60);

  /** Below {@link #LONG}, so that only a change can have caused an answer. */
  private static final int PATIENCE_SECONDS = 50;

  private final StatusRevision revision = new StatusRevision();
  private final List<String> removed = new CopyOnWriteArrayList<>();
  private volatile LocalClusterPhase phase = LocalClusterPhase.STARTING;

  @SuppressWarnings("NullAway.Init")
  private TrainyardHome home;

  @SuppressWarnings("NullAway.Init")
  private SupervisorServer server;

  @SuppressWarnings("NullAway.Init")
  private StatusWatch watch;

  @BeforeEach
  void serve(@TempDir Path folder) throws IOException {
    home = TrainyardHome.open(folder);
    server = new SupervisorServer(home.token(), new FakeCommands(), revision);
    ProcessIdentity self = ProcessIdentity.of(ProcessHandle.current().pid()).orElseThrow();
    new SupervisorFile(self, server.port()).write(home.supervisorFile());
    watch = new SupervisorClient(home).watch();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void returnsTheCurrentStatusAndThenEachChange() throws Exception {
    assertThat(watch.next(LONG).orElseThrow().phase()).isEqualTo(LocalClusterPhase.STARTING);

    CompletableFuture<Optional<LocalClusterStatus>> next = later();
    change(LocalClusterPhase.READY);

    assertThat(next.get(PATIENCE_SECONDS, TimeUnit.SECONDS).orElseThrow().phase())
        .isEqualTo(LocalClusterPhase.READY);
  }

  @Test
  void missesNoChangeBetweenTwoCalls() throws Exception {
    watch.next(LONG);
    change(LocalClusterPhase.READY);

    assertThat(later().get(PATIENCE_SECONDS, TimeUnit.SECONDS).orElseThrow().phase())
        .isEqualTo(LocalClusterPhase.READY);
  }

  @Test
  void returnsTheSameStatusAfterTheTimeLimit() throws Exception {
    watch.next(LONG);

    assertThat(watch.next(Duration.ofSeconds(1)).orElseThrow().phase())
        .isEqualTo(LocalClusterPhase.STARTING);
  }

  @Test
  void aWaitingClientDoesNotBlockOthers() throws Exception {
    watch.next(LONG);
    CompletableFuture<Optional<LocalClusterStatus>> waiting = later();

    assertThat(new SupervisorClient(home).status()).isPresent();

    assertThat(waiting).isNotDone();
    change(LocalClusterPhase.STOPPED);
    assertThat(waiting.get(PATIENCE_SECONDS, TimeUnit.SECONDS)).isPresent();
  }

  @Test
  void endsWithTheSupervisor() throws Exception {
    watch.next(LONG);
    CompletableFuture<Optional<LocalClusterStatus>> next = later();

    server.close();

    assertThat(next.get(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEmpty();
  }

  private CompletableFuture<Optional<LocalClusterStatus>> later() {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return watch.next(LONG);
          } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
          }
        },
        DaemonThreads.perTask("test"));
  }

  private void change(LocalClusterPhase to) {
    phase = to;
    revision.increment();
  }

  private LocalClusterStatus status() {
    return new LocalClusterStatus(
        phase, "default", 2, 1, 1, List.of(), Map.of(), null, null, List.of(), null, null);
  }

  @Test
  void addsAndRemovesWorkers() throws Exception {
    SupervisorClient client = new SupervisorClient(home);

    assertThat(client.addWorker()).isEqualTo("worker-3");
    client.removeWorker("worker-3");

    assertThat(removed).containsExactly("worker-3");
    assertThatThrownBy(() -> client.removeWorker("../worker 1"))
        .isInstanceOf(LocalClusterException.class)
        .hasMessage("no \"../worker 1\" here");
  }

  private final class FakeCommands implements SupervisorServer.Commands {
    @Override
    public LocalClusterStatus status() {
      return StatusWatchTest.this.status();
    }

    @Override
    public void down() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String addWorker() {
      return "worker-3";
    }

    @Override
    public void share() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void stopSharing() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void removeWorker(String name) {
      if (!name.equals("worker-3")) {
        throw new LocalClusterException("no \"" + name + "\" here");
      }
      removed.add(name);
    }
  }
}
