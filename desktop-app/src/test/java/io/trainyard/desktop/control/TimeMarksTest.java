package io.trainyard.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import java.util.List;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;

class TimeMarksTest {
  private static final Instant START = Instant.parse("2026-12-01T14:00:00Z");

  private static ClusterEvent event(String sentence, long from, long to) {
    return new ClusterEvent(
        "NEWER", "redis", START.plusSeconds(from), START.plusSeconds(to), sentence, null);
  }

  @Test
  void marksTheGapsAndEventsOfItsTimeAndJoinsCloseEvents() throws Exception {
    LoadHistory.Period period =
        new LoadHistory.Period(
            START,
            START.plusSeconds(1_000),
            List.of(new LoadHistory.Gap(START.plusSeconds(200), START.plusSeconds(400))),
            List.of(
                event("later", 1_100, 1_200),
                event("second", 810, 820),
                event("first", 800, 805),
                event("lasting", -500, 100),
                event("earlier", -500, -100)));
    WindowThread.start();

    List<Node> nodes =
        WindowThread.get(() -> {
          TimeMarks marks = new TimeMarks(new Translations(Language.ENGLISH));
          marks.show(period);
          marks.resize(100, 20);
          marks.layout();
          return List.copyOf(marks.getChildren());
        });

    assertThat(nodes)
        .extracting(node -> (int) Math.ceil(node.getBoundsInParent().getCenterX()))
        .containsExactly(30, 0, 80);
    assertThat(nodes).extracting(Node::getAccessibleText).endsWith("lasting", "first\nsecond");
  }
}
