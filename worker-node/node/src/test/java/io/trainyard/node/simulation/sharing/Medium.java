package io.trainyard.node.simulation.sharing;

import io.trainyard.node.simulation.VirtualTime;
import java.time.Duration;

/**
 * A link that carries one packet at a time, for all guests and in both directions, as Wi-Fi does.
 */
final class Medium {
  /**
   * A download shares the link with the messages, because it waits for each packet of this size.
   */
  private static final int PACKET_BYTES = 64_000;

  private final VirtualTime time;

  double megabits = 100;
  private long freeAt;

  Medium(VirtualTime time) {
    this.time = time;
  }

  void carry(long bytes, Duration delay, Runnable arrived) {
    freeAt = Math.max(freeAt, time.now()) + Math.round(bytes * 8e3 / megabits);
    time.after(delay.plusNanos(freeAt - time.now()), arrived);
  }

  void download(long bytes, Duration delay, Runnable arrived) {
    if (bytes <= PACKET_BYTES) {
      carry(bytes, delay, arrived);
    } else {
      carry(PACKET_BYTES, Duration.ZERO, () -> download(bytes - PACKET_BYTES, delay, arrived));
    }
  }
}
