package io.trainyard.tools.bench;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import java.time.Duration;

/** A run that the bench has submitted, with its live stream. For one thread. */
final class BenchRun implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration CONTACT_TIMEOUT = Duration.ofMinutes(1);

  private final BenchSession session;
  private final String runId;
  private final RunTimingListener timings;
  private final RunFollower follower;

  BenchRun(BenchSession session, String runId) {
    this.session = session;
    this.runId = runId;
    this.timings = new RunTimingListener(session.clock(), System::nanoTime);
    this.follower = new RunFollower(session.client(), runId, timings, CONTACT_TIMEOUT);
  }

  RunTimingListener timings() {
    return timings;
  }

  /** The monotonic time at which the state RUNNING arrived. */
  long awaitRunning() throws InterruptedException {
    if (!FutureWait.completesWithin(timings.running(), START_TIMEOUT)) {
      throw new TrainyardException(
          ErrorCode.NOT_READY,
          "Run " + runId + " was not RUNNING after " + START_TIMEOUT.toSeconds() + " s.");
    }
    return timings.running().join();
  }

  /** Cancels the run and waits for its end. */
  void cancel() throws InterruptedException {
    session.cancel(runId);
    awaitEnd();
  }

  /** Waits until the run has ended in any way and its last metrics have arrived. */
  RunView awaitEnd() throws InterruptedException {
    RunView run = follower.awaitEnd();
    session.ended(runId);
    return run;
  }

  @Override
  public void close() {
    follower.close();
  }
}
