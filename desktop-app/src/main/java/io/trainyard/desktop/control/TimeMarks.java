package io.trainyard.desktop.control;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.internal.text.EventText;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/** Marks events and gaps over a time axis, each with a tooltip. Use it on the JavaFX thread. */
public final class TimeMarks extends Pane {
  private static final double MARK_WIDTH = 11;

  /** Events that are closer than this fraction of the axis share a mark. */
  private static final double NEAR = 0.04;

  private final Translations texts;
  private List<Mark> marks = List.of();

  /** The places are fractions of the width. */
  private record Mark(double from, double to, String style, String text) {}

  public TimeMarks(Translations texts) {
    this.texts = texts;
    setPickOnBounds(false);
    setPrefSize(0, 0);
  }

  public void show(LoadHistory.Period period) {
    List<Mark> next = new ArrayList<>();
    for (LoadHistory.Gap gap : period.gaps()) {
      String text =
          texts.get(
              "computers.load.gap",
              texts.formats().time(gap.from()),
              texts.formats().time(gap.to()));
      next.add(new Mark(place(period, gap.from()), place(period, gap.to()), "time-gap", text));
    }
    next.addAll(ofEvents(period));
    // A tooltip that is open would close with its node.
    if (!next.stream().map(Mark::text).toList().equals(marks.stream().map(Mark::text).toList())) {
      getChildren().setAll(next.stream().map(TimeMarks::node).toList());
    }
    marks = next;
    requestLayout();
  }

  private List<Mark> ofEvents(LoadHistory.Period period) {
    EventText words = new EventText(texts.sentences(), ZoneId.systemDefault());
    List<ClusterEvent> shown =
        period.events().stream()
            .filter(event -> event.person() == null && !event.since().isAfter(period.to()))
            .filter(event -> event.until() == null || event.until().isAfter(period.from()))
            .sorted(Comparator.comparing(ClusterEvent::since))
            .toList();
    Deque<Mark> all = new ArrayDeque<>();
    for (ClusterEvent event : shown) {
      double at = place(period, event.since());
      Mark near = !all.isEmpty() && at - all.getLast().from() < NEAR ? all.removeLast() : null;
      all.add(
          near == null
              ? new Mark(at, at, "time-event", words.of(event))
              : new Mark(
                  near.from(), near.to(), near.style(), near.text() + "\n" + words.of(event)));
    }
    return List.copyOf(all);
  }

  private static double place(LoadHistory.Period period, Instant at) {
    double all = Math.max(1, Duration.between(period.from(), period.to()).toMillis());
    return Math.max(0, Math.min(1, Duration.between(period.from(), at).toMillis() / all));
  }

  private static Region node(Mark mark) {
    Region node = new Region();
    node.getStyleClass().add(mark.style());
    node.setPickOnBounds(true);
    node.setAccessibleText(mark.text());
    Tooltip tooltip = new Tooltip(mark.text());
    tooltip.setShowDelay(javafx.util.Duration.millis(100));
    tooltip.setShowDuration(javafx.util.Duration.INDEFINITE);
    Tooltip.install(node, tooltip);
    return node;
  }

  @Override
  protected void layoutChildren() {
    for (int i = 0; i < marks.size(); i++) {
      Mark mark = marks.get(i);
      double width =
          mark.style().equals("time-gap") ? getWidth() * (mark.to() - mark.from()) : MARK_WIDTH;
      double left = getWidth() * (mark.from() + mark.to()) / 2 - width / 2;
      getChildren().get(i).resizeRelocate(Math.floor(left), 0, Math.ceil(width), getHeight());
    }
  }
}
