package io.trainyard.localcluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.LockFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleanUpTest {
  @Test
  void waitsForASupervisorThatIsExiting(@TempDir Path folder) throws Exception {
    TrainyardHome home = TrainyardHome.open(folder);
    Process supervisor =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName(),
                home.supervisorLock().toString())
            .start();
    FutureTask<Integer> cleaning = new FutureTask<>(() -> LocalCluster.cleanUp(home));
    try {
      assertThat(supervisor.inputReader().lines().anyMatch("locked"::equals)).isTrue();
      Thread thread = new Thread(cleaning);
      thread.start();
      await().until(() -> cleaning.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    } finally {
      supervisor.destroyForcibly();
    }

    assertThat(cleaning.get()).isZero();
  }

  static final class Holder {
    public static void main(String[] args) throws IOException {
      LockFile lock = LockFile.tryAcquire(Path.of(args[0])).orElseThrow();
      try (lock) {
        System.out.println("locked");
        var _ = System.in.read();
      }
    }
  }
}
