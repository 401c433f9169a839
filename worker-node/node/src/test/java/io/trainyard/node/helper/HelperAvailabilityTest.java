package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HelperAvailabilityTest {
  private static final int MAX_WORKERS = 8;

  private final HelperAvailability roster = new HelperAvailability(MAX_WORKERS - 1);

  private static long at(double seconds) {
    return (long) (seconds * 1e9);
  }

  @Test
  void aLateHelperPausesLongerEachTime() {
    Duration first = Duration.ofSeconds(5);
    roster.seen("worker-2", true, at(10));
    roster.late("worker-2", at(10));
    assertThat(roster.ready(at(14.9))).isEmpty();
    assertThat(roster.ready(at(10) + first.toNanos() - 1)).isEmpty();
    roster.seen("worker-2", true, at(15));
    assertThat(roster.ready(at(15))).containsExactly("worker-2");

    roster.late("worker-2", at(15));
    roster.seen("worker-2", true, at(24.9));
    assertThat(roster.ready(at(24.9))).isEmpty();
    assertThat(roster.ready(at(25))).containsExactly("worker-2");

    roster.learned("worker-2", at(26));
    roster.late("worker-2", at(27));
    roster.seen("worker-2", true, at(32));
    assertThat(roster.ready(at(32))).containsExactly("worker-2");
  }

  @Test
  void aHelperThatLoadsIsSilentOrHasLeftGetsNoShare() {
    roster.seen("loading", false, at(10));
    roster.seen("silent", true, at(4));
    roster.seen("left", true, at(10));
    roster.seen("ready", true, at(10));
    roster.left("left");

    assertThat(roster.ready(at(10))).containsExactly("ready");
  }
}
