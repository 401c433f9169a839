package io.trainyard.localcluster.process;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Terminates the processes that a crashed local cluster left. Never touches a process that it did
 * not start.
 */
public record OrphanProcessCleanup(Duration timeout) {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanProcessCleanup.class);

  /**
   * Returns once all these processes have exited.
   *
   * @return how many were still running
   */
  public int terminate(List<ProcessIdentity> noted) throws InterruptedException {
    List<ProcessHandle> living = noted.stream().flatMap(p -> p.findAlive().stream()).toList();
    // On Windows, that would kill them while they save their runs: they end with their parent.
    living.stream()
        .filter(ProcessHandle::supportsNormalTermination)
        .forEach(ProcessHandle::destroy);
    if (!awaitExits(living, timeout)) {
      living.forEach(ProcessHandle::destroyForcibly);
      awaitExits(living, timeout);
    }
    living.forEach(p -> LOG.atInfo().addKeyValue("pid", p.pid()).log("terminated an orphan"));
    return living.size();
  }

  /** Returns whether all of them have exited within the limit. */
  public static boolean awaitExits(List<ProcessHandle> processes, Duration limit)
      throws InterruptedException {
    CompletableFuture<?>[] exits =
        processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(exits).get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("waiting for processes failed", e);
    }
  }
}
