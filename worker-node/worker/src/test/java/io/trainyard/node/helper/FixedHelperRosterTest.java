package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FixedHelperRosterTest {
  private static final int MAX_WORKERS = 8;

  private final FixedHelperRoster roster = new FixedHelperRoster(MAX_WORKERS - 1);

  private static long at(double seconds) {
    return (long) (seconds * 1e9);
  }

  @Test
  void theBackoffOfALateHelperGrowsEachTime() {
    Duration first = Duration.ofSeconds(5);
    roster.markSeen("worker-2", true, at(10));
    roster.markLate("worker-2", at(10));
    assertThat(roster.readyHelpers(at(14.9))).isEmpty();
    assertThat(roster.readyHelpers(at(10) + first.toNanos() - 1)).isEmpty();
    roster.markSeen("worker-2", true, at(15));
    assertThat(roster.readyHelpers(at(15))).containsExactly("worker-2");

    roster.markLate("worker-2", at(15));
    roster.markSeen("worker-2", true, at(24.9));
    assertThat(roster.readyHelpers(at(24.9))).isEmpty();
    assertThat(roster.readyHelpers(at(25))).containsExactly("worker-2");

    roster.markOnTime("worker-2", at(26));
    roster.markLate("worker-2", at(27));
    roster.markSeen("worker-2", true, at(32));
    assertThat(roster.readyHelpers(at(32))).containsExactly("worker-2");
  }

  @Test
  void aHelperThatLoadsIsSilentOrHasLeftGetsNoShard() {
    roster.markSeen("loading", false, at(10));
    roster.markSeen("silent", true, at(4));
    roster.markSeen("left", true, at(10));
    roster.markSeen("ready", true, at(10));
    roster.remove("left");

    assertThat(roster.readyHelpers(at(10))).containsExactly("ready");
  }
}
