package io.trainyard.desktop.page.run;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.text.ComputerWorkText;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.TimeMarks;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import org.slf4j.LoggerFactory;

/** A lane for each computer of a run; hidden while there is only one. */
final class TimelineCard extends VBox {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final double NAME_WIDTH = 110;
  private static final double TIMES_HEIGHT = 18;

  private final PageContext context;
  private final Translations texts;
  private final TimeMarks marks;
  private final VBox lanes = new VBox(4);
  private final Label note = LabelFactory.of("", "card-note");
  private final Selection selection = new Selection();
  private String runId = "";
  private Instant asked = Instant.EPOCH;
  private boolean complete;

  private record Loaded(RunTimeline timeline, List<ClusterEvent> events) {}

  TimelineCard(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    HBox head =
        LabelFactory.line(
            12,
            LabelFactory.of(texts.get("computers.timeline"), "card-title"),
            note,
            LabelFactory.spacer());
    TimelineLane.KINDS.forEach(kind -> head.getChildren().add(legend(kind)));
    marks = new TimeMarks(texts);
    // The head of a mark stands above the lanes, whose orange would hide it.
    StackPane.setMargin(marks, new Insets(-8, 0, TIMES_HEIGHT, NAME_WIDTH));
    getChildren().addAll(head, new StackPane(lanes, marks));
    getStyleClass().add("run-card");
    setId("timeline");
    setMinHeight(USE_PREF_SIZE);
    Nodes.setShown(this, false);
  }

  private Label legend(String kind) {
    Rectangle mark = new Rectangle(10, 10);
    mark.getStyleClass().add("lane-" + kind);
    Label label = LabelFactory.caption(texts.get("computers.timeline." + kind));
    label.setGraphic(mark);
    label.setMinWidth(USE_PREF_SIZE);
    return label;
  }

  /** Asks the master every few seconds and once after the end, however often it is called. */
  void show(RunView run) {
    Instant now = context.clock().instant();
    if (!run.runId().equals(runId)) {
      runId = run.runId();
      selection.changed();
      Nodes.setShown(this, false);
    } else if (complete || now.isBefore(asked.plus(INTERVAL))) {
      return;
    }
    asked = now;
    complete = run.state().isTerminal();
    note.setText(savings(run));
    if (context.isConnected() && !context.snapshot().isEmbedded()) {
      context.start(
          selection.guard(
              BackgroundTask.unlisted(run.runId(), progress -> load(run))
                  .onSuccess(this::draw)
                  .orLog("The master has no timeline")));
    }
  }

  private String savings(RunView run) {
    ComputerWorkText words = new ComputerWorkText(texts.sentences());
    return Stream.ofNullable(run.result())
        .flatMap(result -> Stream.ofNullable(result.computers()))
        .flatMap(all -> all.stream().skip(1))
        .map(work -> work.computer() + " " + words.of(work))
        .collect(Collectors.joining(" · "));
  }

  private Loaded load(RunView run) {
    RunTimeline timeline = context.clusterApi().timeline(run.runId());
    return new Loaded(timeline, timeline.lanes().size() > 1 ? events(run) : List.of());
  }

  private List<ClusterEvent> events(RunView run) {
    try {
      return context
          .clusterApi()
          .events(Duration.between(run.submittedAt(), context.clock().instant()));
    } catch (TrainyardException e) {
      LoggerFactory.getLogger(TimelineCard.class).debug("The timeline has no marks", e);
      return List.of();
    }
  }

  private void draw(Loaded loaded) {
    RunTimeline timeline = loaded.timeline();
    List<RunTimeline.Slice> all =
        timeline.lanes().stream().flatMap(lane -> lane.slices().stream()).toList();
    Nodes.setShown(this, timeline.lanes().size() > 1 && !all.isEmpty());
    if (isVisible()) {
      Instant from = Collections.min(all.stream().map(RunTimeline.Slice::from).toList());
      Instant to = Collections.max(all.stream().map(RunTimeline.Slice::to).toList());
      List<String> names = names(timeline.lanes());
      lanes.getChildren().clear();
      for (int i = 0; i < names.size(); i++) {
        TimelineLane lane = new TimelineLane(timeline.lanes().get(i).slices(), from, to);
        lanes.getChildren().add(row(names.get(i), lane));
      }
      HBox times =
          LabelFactory.line(
              0,
              LabelFactory.caption(texts.formats().time(from)),
              LabelFactory.spacer(),
              LabelFactory.caption(texts.formats().time(to)));
      times.setPadding(new Insets(0, 0, 0, NAME_WIDTH));
      lanes.getChildren().add(times);
      marks.show(new LoadHistory.Period(from, to, List.of(), loaded.events()));
    }
  }

  /** A further worker of a computer gets a number, so that no lane ever changes its name. */
  static List<String> names(List<RunTimeline.Lane> lanes) {
    Map<String, Integer> counts = new HashMap<>();
    List<String> names = new ArrayList<>();
    for (RunTimeline.Lane lane : lanes) {
      int number = counts.merge(lane.computer(), 1, Integer::sum);
      names.add(number == 1 ? lane.computer() : lane.computer() + " (" + number + ")");
    }
    return names;
  }

  private Node row(String name, TimelineLane lane) {
    Label label = new Label(name);
    Nodes.fixWidth(label, NAME_WIDTH);
    Nodes.fillWidth(lane);
    lane.setAccessibleText(
        texts.get(
            "computers.timeline.lane",
            name,
            texts.formats().percent(lane.mean(RunTimeline.Slice::computing)),
            texts.formats().percent(lane.mean(RunTimeline.Slice::exchanging))));
    Tooltip.install(lane, new Tooltip(lane.getAccessibleText()));
    return LabelFactory.line(0, label, lane);
  }
}
