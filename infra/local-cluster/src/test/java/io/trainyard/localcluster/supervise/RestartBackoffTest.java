package io.trainyard.localcluster.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestartBackoffTest {
  @Test
  void doublesFromOneSecondToThirty() {
    List<Long> delays =
        Stream.iterate(
                RestartBackoff.none().afterExit(Duration.ZERO), b -> b.afterExit(Duration.ZERO))
            .limit(8)
            .map(b -> b.delay().toSeconds())
            .toList();

    assertThat(delays).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L, 30L);
  }

  @Test
  void startsAgainFromOneSecondAfterAMinuteOfService() {
    RestartBackoff worn = new RestartBackoff(6);

    assertThat(worn.afterExit(Duration.ofSeconds(59)).delay()).isEqualTo(Duration.ofSeconds(30));
    assertThat(worn.afterExit(Duration.ofSeconds(60)).delay()).isEqualTo(Duration.ofSeconds(1));
  }
}
