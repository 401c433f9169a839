package io.trainyard.node.master.lostworkers;

import io.trainyard.node.master.MasterDependencies.ProbeSender;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a probe every 2 s, one at a time. Missed probes are not sent later, because a burst of
 * probes would make a short silence look long. For one thread.
 */
public final class ProbeScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(ProbeScheduler.class);
  static final Duration INTERVAL = Duration.ofSeconds(2);

  private final String masterId;
  private final ProbeSender sender;
  private final MonotonicTimer timer;
  private final LongConsumer onSend;
  private volatile boolean inFlight;
  private long number;
  private long sentAt;

  /** {@code onSend} receives the number of each probe before it is sent. */
  public ProbeScheduler(
      String masterId, ProbeSender sender, MonotonicTimer timer, LongConsumer onSend) {
    this.masterId = masterId;
    this.sender = sender;
    this.timer = timer;
    this.onSend = onSend;
  }

  public void tick(long appliedOffset) {
    long now = timer.nanoTime();
    if (inFlight || (number > 0 && now - sentAt < INTERVAL.toNanos())) {
      return;
    }
    inFlight = true;
    sentAt = now;
    number++;
    onSend.accept(number);
    var _ =
        sender
            .send(masterId, number, appliedOffset)
            .whenComplete((sent, failure) -> {
              inFlight = false;
              if (failure != null) {
                LOG.atWarn().log("A probe was not sent: {}", failure.getMessage());
              }
            });
  }
}
