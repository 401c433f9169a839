package io.trainyard.desktop.page.run;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.ComputerSentences;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TimeMarks;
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
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Text;
import org.slf4j.LoggerFactory;

/** A lane for each computer of a run; hidden while there is only one. */
final class TimelineCard extends VBox {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final double MAX_NAME_WIDTH = 110;
  private static final double SHARE_WIDTH = 44;
  private static final double TIMES_HEIGHT = 18;

  /** More lanes stand in further columns, so that the charts above keep their room. */
  private static final int LANES_IN_COLUMN = 10;

  private final PageContext context;
  private final Translations texts;
  private final HBox columns = new HBox(20);
  private final Label note = LabelFactory.of("", "card-note");
  private final Label details = LabelFactory.optional("caption");
  private final ComputerSentences words;
  private final Selection selection = new Selection();
  private List<ComputerWork> computers = List.of();
  private double nameWidth;
  private String runId = "";
  private Instant asked = Instant.EPOCH;
  private boolean complete;

  private record Loaded(RunTimeline timeline, List<ClusterEvent> events) {}

  TimelineCard(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.words = new ComputerSentences(texts.sentences());
    HBox head =
        LabelFactory.line(
            12,
            LabelFactory.of(texts.get("computers.timeline"), "card-title"),
            note,
            LabelFactory.spacer());
    TimelineLane.KINDS.forEach(kind -> head.getChildren().add(legend(kind)));
    getChildren().addAll(head, columns, details);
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
    showSharing(run);
    if (context.isConnected() && !context.snapshot().isEmbedded()) {
      context.start(
          selection.guard(
              BackgroundTask.unlisted(run.runId(), progress -> load(run))
                  .onSuccess(this::draw)
                  .orLog("The master has no timeline")));
    }
  }

  private void showSharing(RunView run) {
    computers = ComputerSentences.computersOf(run);
    note.setText(words.speedUp(run).or(() -> words.limit(run)).orElse(""));
    boolean few = run.result() != null && computers.size() <= ComputerSentences.FEW;
    details.setText(String.join(" ", few ? words.work(computers) : words.unused(computers)));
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
    boolean shared = timeline.lanes().size() > 1 || !details.getText().isEmpty();
    Nodes.setShown(this, shared && !all.isEmpty());
    if (isVisible()) {
      Instant from = Collections.min(all.stream().map(RunTimeline.Slice::from).toList());
      Instant to = Collections.max(all.stream().map(RunTimeline.Slice::to).toList());
      List<String> names = names(timeline.lanes());
      double longest =
          names.stream().mapToDouble(name -> new Text(name).prefWidth(-1)).max().orElse(0);
      nameWidth = Math.min(MAX_NAME_WIDTH, Math.ceil(longest) + 10);
      double height = names.size() > 2 * ComputerSentences.FEW ? 13 : 20;
      List<Node> rows = new ArrayList<>();
      for (int i = 0; i < names.size(); i++) {
        rows.add(
            row(
                names.get(i),
                new TimelineLane(timeline.lanes().get(i).slices(), from, to, height)));
      }
      int count = Math.min(3, (rows.size() - 1) / LANES_IN_COLUMN + 1);
      int each = (rows.size() - 1) / count + 1;
      columns.getChildren().clear();
      for (int i = 0; i < rows.size(); i += each) {
        columns
            .getChildren()
            .add(
                column(
                    rows.subList(i, Math.min(rows.size(), i + each)),
                    new LoadHistory.Period(from, to, List.of(), loaded.events())));
      }
    }
  }

  private Node column(List<Node> rows, LoadHistory.Period period) {
    HBox times =
        LabelFactory.line(
            0,
            LabelFactory.caption(texts.formats().time(period.from())),
            LabelFactory.spacer(),
            LabelFactory.caption(texts.formats().time(period.to())));
    times.setPadding(new Insets(0, SHARE_WIDTH, 0, nameWidth));
    VBox lanes =
        new VBox(rows.size() > 2 * ComputerSentences.FEW ? 0 : 4, rows.toArray(Node[]::new));
    lanes.getChildren().add(times);
    TimeMarks marks = new TimeMarks(texts);
    marks.show(period);
    // The head of a mark stands above the lanes, whose orange would hide it.
    StackPane.setMargin(marks, new Insets(-8, SHARE_WIDTH, TIMES_HEIGHT, nameWidth));
    StackPane column = new StackPane(lanes, marks);
    column.setPrefWidth(0);
    Nodes.fillWidth(column);
    return column;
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
    Label label = LabelFactory.caption(name);
    Nodes.fixWidth(label, nameWidth);
    Nodes.fillWidth(lane);
    lane.setAccessibleText(
        texts.get(
            "computers.timeline.lane",
            name,
            texts.formats().percent(lane.mean(RunTimeline.Slice::computing)),
            texts.formats().percent(lane.mean(RunTimeline.Slice::exchanging))));
    Tooltip.install(lane, new Tooltip(lane.getAccessibleText()));
    Label share = LabelFactory.caption("");
    computers.stream()
        .filter(work -> work.computer().equals(name))
        .forEach(work -> share.setText(words.share(work)));
    share.setPadding(new Insets(0, 0, 0, 6));
    Nodes.fixWidth(share, SHARE_WIDTH);
    return LabelFactory.line(0, label, lane, share);
  }
}
