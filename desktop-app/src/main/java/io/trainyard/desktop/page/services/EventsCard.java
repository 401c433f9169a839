package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.internal.text.EventText;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.Translations;
import java.time.ZoneId;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The alerts and the latest events of the cluster. */
final class EventsCard extends TitledCard {
  private static final int FEW = 4;

  private final PageContext context;
  private final Translations texts;
  private final VBox lines = new VBox(8);
  private final Hyperlink more = new Hyperlink();
  private List<ClusterEvent> events = List.of();
  private boolean all;

  EventsCard(PageContext context) {
    super(context.texts().get("computers.events"));
    this.context = context;
    this.texts = context.texts();
    lines.setId("events");
    more.setOnAction(event -> {
      all = !all;
      draw();
      poll();
    });
    withAction(more);
    getChildren().add(lines);
    setMinHeight(USE_PREF_SIZE);
    Nodes.setShown(more, false);
  }

  void poll() {
    boolean older = all && events.size() >= EventList.LATEST_EVENTS;
    if (context.isConnected()) {
      context.start(
          BackgroundTask.unlisted(
                  texts.get("computers.events"), progress -> context.clusterApi().events(older))
              .onSuccess(this::show)
              .orLog("The master lists no events"));
    }
  }

  private void show(List<ClusterEvent> next) {
    if (!next.equals(events) || lines.getChildren().isEmpty()) {
      events = next;
      draw();
    }
  }

  private void draw() {
    long shown =
        all ? events.size() : Math.max(FEW, events.stream().filter(ClusterEvent::isAlert).count());
    lines.getChildren().setAll(events.stream().limit(shown).map(this::line).toList());
    if (events.isEmpty()) {
      lines.getChildren().add(LabelFactory.wrapped(texts.get("computers.events.none"), "muted"));
    }
    more.setText(texts.get(all ? "computers.events.fewer" : "computers.events.all"));
    Nodes.setShown(more, events.size() > FEW);
  }

  private Node line(ClusterEvent event) {
    Label sentence =
        LabelFactory.wrapped(new EventText(texts.sentences(), ZoneId.systemDefault()).of(event));
    Nodes.fillWidth(sentence);
    Label when = LabelFactory.caption(texts.formats().dayAndTime(event.since()));
    when.setMinWidth(USE_PREF_SIZE);
    HBox line = LabelFactory.line(10, sentence, when);
    if (event.isAlert()) {
      line.getChildren()
          .add(0, new StatePill(StatusTone.DANGER, texts.get("computers.events.alert")));
    }
    return line;
  }
}
