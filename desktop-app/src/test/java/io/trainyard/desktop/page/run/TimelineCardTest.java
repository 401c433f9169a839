package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunTimeline.Lane;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineCardTest {
  @Test
  void lanesKeepTheirNamesWhenAFurtherWorkerOfAComputerHelps() {
    List<Lane> lanes =
        List.of(
            new Lane("desk", "worker-1", List.of()),
            new Lane("laptop", "laptop-worker-1", List.of()),
            new Lane("laptop", "laptop-worker-2", List.of()));

    assertThat(TimelineCard.names(lanes)).containsExactly("desk", "laptop", "laptop (2)");
  }
}
