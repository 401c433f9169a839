package io.trainyard.desktop.page.overview;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.cluster.WorkerActivity;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ServiceProblems;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.text.ServiceNames;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The state of each service and worker, and how problems affect runs. */
final class ServicesCard {
  private static final double WIDTH = 380;
  private static final double NAME_WIDTH = 82;

  /** Checks without a service of their own; shown only if they find a problem. */
  private static final Set<String> CHECKS = Set.of("journal", "workers");

  private static final double LATENCY_WIDTH = 54;

  private final PageContext context;
  private final Translations texts;
  private final VBox lines = new VBox();
  private final VBox notes = new VBox(8);
  private final TitledCard card;

  ServicesCard(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    Hyperlink details = new Hyperlink(texts.get("overview.details"));
    details.setOnAction(event -> context.navigation().open(PageName.SERVICES));
    this.card = new TitledCard(texts.get("overview.services"), lines, notes).withAction(details);
    setWide(false);
  }

  TitledCard node() {
    return card;
  }

  /** Lets the card take the whole width of the page. */
  void setWide(boolean wide) {
    card.setMinWidth(WIDTH);
    card.setPrefWidth(WIDTH);
    card.setMaxWidth(wide ? Double.MAX_VALUE : WIDTH);
  }

  void show(ClusterSnapshot snapshot) {
    ClusterView view = snapshot.cluster();
    lines.getChildren().clear();
    notes.getChildren().clear();
    if (view == null) {
      return;
    }
    for (Health.Dependency dependency : view.health().dependencies()) {
      boolean isService =
          snapshot.isEmbedded()
              ? dependency.name().equals("storage")
              : !CHECKS.contains(dependency.name());
      if (isService || view.problems().contains(dependency)) {
        lines.getChildren().add(dependency(dependency));
      }
    }
    for (WorkerView worker : view.workers()) {
      lines.getChildren().add(worker(worker, snapshot));
    }
    if (snapshot.hasWorkerOnDemand()) {
      String word = texts.get("health.onDemand");
      lines
          .getChildren()
          .add(current(texts.get("health.worker"), "", "", StatusTone.NEUTRAL, word));
    }
    if (isCurrent()) {
      ServiceProblems.plain(texts, view).forEach(problem -> notes.getChildren().add(problem.box()));
    }
  }

  private boolean isCurrent() {
    return context.connection().state().get() instanceof ConnectionState.Connected;
  }

  private Node dependency(Health.Dependency dependency) {
    String name =
        texts
            .find("health.name." + dependency.name())
            .orElseGet(() -> ServiceNames.title(texts, dependency.name()));
    Double millis = dependency.latencyMillis();
    String latency = millis == null ? "" : texts.formats().millis(millis);
    String word = dependency.status().name().toLowerCase(Locale.ROOT);
    return current(
        name, "", latency, StatusTone.of(dependency.status()), texts.get("health." + word));
  }

  private Node worker(WorkerView worker, ClusterSnapshot snapshot) {
    WorkerActivity activity = WorkerActivity.of(worker, snapshot);
    String fact =
        switch (activity.state()) {
          case LOST, UNKNOWN -> lastSeen(worker);
          case IDLE, BUSY, HELPING -> activity.run().orElseGet(() -> texts.get("overview.free"));
        };
    String speed =
        activity
            .speed()
            .map(items -> texts.get("overview.perSecond", Math.round(items)))
            .orElse("");
    return current(
        worker.workerId(), fact, speed, StatusTone.of(activity.state()), texts.get(activity.key()));
  }

  /** Without an answer of the cluster, the last known state would look like the present one. */
  private Node current(String name, String fact, String latency, StatusTone tone, String word) {
    return isCurrent()
        ? line(name, fact, latency, tone, word)
        : line(name, "", "", StatusTone.NEUTRAL, texts.get("health.unknown"));
  }

  private String lastSeen(WorkerView worker) {
    Instant seen = worker.lastSeen();
    if (seen == null) {
      return "";
    }
    Duration age = Duration.between(seen, context.clock().instant());
    return texts.get("overview.silent", texts.formats().duration(age));
  }

  private static Node line(String name, String fact, String latency, StatusTone tone, String word) {
    Label title = LabelFactory.strong(name);
    title.setMinWidth(NAME_WIDTH);
    Label latencyLabel = LabelFactory.caption(latency);
    latencyLabel.setMinWidth(latency.isEmpty() ? 0 : LATENCY_WIDTH);
    latencyLabel.setStyle("-fx-alignment: center-right;");
    StatePill pill = new StatePill(tone, word);
    HBox holder = new HBox(pill);
    holder.setMinWidth(78);
    HBox.setHgrow(pill, Priority.ALWAYS);
    pill.setMaxWidth(Double.MAX_VALUE);
    Label factLabel = LabelFactory.caption(fact);
    if (!fact.isEmpty()) {
      // The name of a run may be cut off.
      factLabel.setTooltip(new Tooltip(fact));
    }
    HBox row = LabelFactory.line(6, title, factLabel, LabelFactory.spacer(), latencyLabel, holder);
    holder.setAlignment(Pos.CENTER_LEFT);
    row.getStyleClass().add("row");
    return row;
  }
}
