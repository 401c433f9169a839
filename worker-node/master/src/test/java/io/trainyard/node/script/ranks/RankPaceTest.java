package io.trainyard.node.script.ranks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptJob;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RankPaceTest {
  private final RankOptions ranks = RankOptions.of(2, 0, 0, false);
  private final RankPace pace =
      new RankPace(
          new ScriptJob("0".repeat(64), null, 0, null, null, null, ranks),
          List.of(new RankPlace("a", "desk"), new RankPlace("b", "laptop")));

  private static List<Piece.Times> after(int seconds, double... blocked) {
    return Arrays.stream(blocked)
        .mapToObj(share -> new Piece.Times(seconds * 1_000_000L, (long) (seconds * 1e6 * share)))
        .toList();
  }

  private Optional<String> verdict(List<Piece.Times> times) {
    return pace.verdict(times);
  }

  @Test
  void theRankThatWaitsLeastShowsTheLink() {
    assertThat(pace.metrics(after(1, 0.4, 0.1))).isEmpty();
    Map<String, Double> metrics = pace.metrics(after(6, 0.4, 0.1));

    assertThat(metrics.get(RankMetrics.LINK)).isCloseTo(0.1, within(1e-6));
    assertThat(metrics.get(RankMetrics.waits(0))).isCloseTo(0.3, within(1e-6));
    assertThat(metrics.get(RankMetrics.SPEED_UP)).isCloseTo(1.2, within(1e-6));
  }

  @Test
  void itSaysOnceThatOneComputerWouldBeFaster() {
    assertThat(verdict(after(1, 0.9, 0.7))).isEmpty();
    assertThat(verdict(after(5, 0.9, 0.7))).isEmpty();

    assertThat(verdict(after(11, 0.9, 0.7)).orElseThrow())
        .contains("0.20 times as fast", "One computer alone would be faster")
        .contains("The exchange takes 70 %", "20 % of it for rank 1 on laptop", "--save-traffic");
    assertThat(verdict(after(30, 0.9, 0.7))).isEmpty();
  }
}
