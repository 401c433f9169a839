package io.trainyard.node.worker;

import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.worker.WorkerDependencies.HeartbeatSender;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a heartbeat every 2 s and after each change. Sends one at a time and always the newest
 * state. Runs on the worker's thread.
 */
final class HeartbeatScheduler {
  static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(HeartbeatScheduler.class);

  private final WorkerExecutor executor;
  private final HeartbeatSender sender;
  private final Supplier<Heartbeat.OfWorker> heartbeat;
  private boolean sending;
  private boolean sendAgain;

  HeartbeatScheduler(
      WorkerExecutor executor, HeartbeatSender sender, Supplier<Heartbeat.OfWorker> heartbeat) {
    this.executor = executor;
    this.sender = sender;
    this.heartbeat = heartbeat;
  }

  void start() {
    executor.executeEvery(INTERVAL, this::send);
  }

  /** Sends a heartbeat at once because something has changed. Any thread may call. */
  void sendNow() {
    executor.execute(() -> {
      sendAgain = sending;
      send();
    });
  }

  /**
   * Sends a last heartbeat, even while another is being sent.
   *
   * @param then runs after the heartbeat was sent or has failed
   */
  void sendLast(Runnable then) {
    executor.whenDone(sender.send(heartbeat.get()), sent -> then.run(), failure -> then.run());
  }

  private void send() {
    if (sending) {
      return;
    }
    sending = true;
    executor.whenDone(
        sender.send(heartbeat.get()),
        sent -> sent(),
        failure -> {
          LOG.warn("could not send a heartbeat: {}", failure.getMessage());
          sent();
        });
  }

  private void sent() {
    sending = false;
    if (sendAgain) {
      sendAgain = false;
      send();
    }
  }
}
