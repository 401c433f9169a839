package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.run.RunTimeline.Lane;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelineCardTest {
  private static final String EVENTS = "/api/v1/cluster/events";

  private final RunView run =
      SampleRuns.run(
          "a",
          RunState.SUCCEEDED,
          json -> json.put("submittedAt", Instant.now().minus(Duration.ofDays(3)).toString()));
  @TempDir Path folder;

  @Test
  void marksAnEventOfARunThatIsDaysOld() throws Exception {
    Instant at = run.submittedAt().plusSeconds(30);
    ClusterEvent left = new ClusterEvent("COMPUTER_LEFT", "laptop", at, at, "It left.", null);
    Function<String, Object> ofTheLastHours =
        query -> new EventList(query.matches("hours=7[2-9]") ? List.of(left) : List.of());

    assertThat(draw(ofTheLastHours).lookupAll(".time-event")).hasSize(1);
  }

  @Test
  void drawsTheLanesAlsoIfTheEventsCannotBeLoaded() throws Exception {
    TimelineCard card = draw(query -> Problem.of(ErrorCode.INTERNAL, "It broke."));

    assertThat(card.isVisible()).isTrue();
    assertThat(card.lookupAll(".time-event")).isEmpty();
  }

  @Test
  void showsEachShareTheLimitAndWhyComputersAreNotUsed() throws Exception {
    SampleRoom room = new SampleRoom(10);

    assertThat(
            texts(
                draw(
                    room.running(),
                    room.timeline(run.submittedAt()),
                    query -> new EventList(List.of()))))
        .containsSequence("desk", "16 %")
        .containsSequence("pc-03", "4 %")
        .contains("Limited now by one slow computer, pc-03.")
        .anyMatch(text -> text.startsWith("pc-10 and pc-11 are not used: more computers"));
  }

  @Test
  void thirtyLanesAreNoHigherThanTenAndEndWithTheSpeedUp() throws Exception {
    SampleRoom ten = new SampleRoom(10);
    SampleRoom thirty = new SampleRoom(30);
    TimelineCard small =
        draw(ten.ended(), ten.timeline(run.submittedAt()), query -> new EventList(List.of()));
    TimelineCard large =
        draw(thirty.ended(), thirty.timeline(run.submittedAt()), query -> new EventList(List.of()));

    assertThat(texts(large))
        .contains("pc-29", "About 5.0 times as fast as desk alone (estimated).");
    assertThat(large.prefHeight(1000)).isEqualTo(small.prefHeight(1000));
  }

  private static List<String> texts(Node node) {
    return node instanceof Label label
        ? List.of(label.getText())
        : node instanceof Parent parent
            ? parent.getChildrenUnmodifiable().stream()
                .flatMap(child -> texts(child).stream())
                .toList()
            : List.of();
  }

  private TimelineCard draw(Function<String, Object> events) throws Exception {
    List<RunTimeline.Slice> minute =
        List.of(
            new RunTimeline.Slice(run.submittedAt(), run.submittedAt().plusSeconds(60), 0.8, 0.1));
    RunTimeline two =
        new RunTimeline(
            List.of(new Lane("desk", "worker-1", minute), new Lane("laptop", "worker-2", minute)));
    return draw(run, two, events);
  }

  private TimelineCard draw(RunView shown, RunTimeline lanes, Function<String, Object> events)
      throws Exception {
    WindowThread.start();
    FakeWindow window = new FakeWindow();
    try (TestMaster master =
        new TestMaster().on("/api/v1/runs/a/timeline", lanes).onQuery(EVENTS, events)) {
      return WindowThread.get(() -> {
        TimelineCard card =
            new TimelineCard(window.context(new FakeConnection(master.client()), folder));
        card.show(shown);
        window.tasks().doAll();
        return card;
      });
    }
  }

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
