package io.trainyard.desktop.shell;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ShortcutTexts;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.text.Translations;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.SVGPath;
import org.kordamp.ikonli.javafx.FontIcon;

/** The list of pages, and below it the state of the cluster. */
final class SideBar implements AutoCloseable {
  private final PageContext context;
  private final Translations texts;
  private final VBox node = new VBox(2);
  private final Map<PageName, ToggleButton> items = new EnumMap<>(PageName.class);
  private final ToggleGroup group = new ToggleGroup();
  private final Label clusterName = LabelFactory.strong("");
  private final StatePill clusterState = new StatePill();
  private final Label clusterFacts = LabelFactory.caption("");
  private final ChangeListener<Object> changed = (o, before, now) -> refresh();

  /**
   * Creates the side bar.
   *
   * @param notifications fills the free space below the pages
   */
  SideBar(PageContext context, Node notifications) {
    this.context = context;
    this.texts = context.texts();
    build(notifications);
    context.connection().state().addListener(changed);
    context.connection().snapshot().addListener(changed);
    refresh();
  }

  private void build(Node notifications) {
    clusterName.setMinWidth(60);
    clusterFacts.setMinWidth(60);
    node.getStyleClass().add("side-bar");
    node.getChildren().add(brand());
    for (PageName name : PageName.values()) {
      if (name.digit() > 0) {
        node.getChildren().add(item(name, ShortcutTexts.symbols(Integer.toString(name.digit()))));
      }
    }
    VBox.setVgrow(notifications, Priority.ALWAYS);
    VBox below = new VBox(8, clusterCard(), item(PageName.SETTINGS, ""));
    node.getChildren().addAll(notifications, below);
  }

  private static Node brand() {
    SVGPath line = new SVGPath();
    line.setContent("M2 14 C7 14 7 4 14 3 M4 14 L14 14 M14 3 L16 3");
    line.getStyleClass().add("brand-line");
    StackPane mark = new StackPane(line);
    mark.getStyleClass().add("brand-mark");
    HBox brand = new HBox(mark, LabelFactory.of("Trainyard", "brand-name"));
    brand.getStyleClass().add("brand");
    return brand;
  }

  private ToggleButton item(PageName name, String key) {
    String title = texts.get(name.titleKey());
    HBox inside =
        LabelFactory.line(10, new FontIcon(name.icon()), LabelFactory.of(title, "side-word"));
    inside.getChildren().addAll(LabelFactory.spacer(), LabelFactory.of(key, "side-key"));
    ToggleButton item = new ToggleButton();
    item.setGraphic(inside);
    inside.prefWidthProperty().bind(item.widthProperty().subtract(20));
    item.setAccessibleText(title);
    item.setId("page-" + name.name().toLowerCase(Locale.ROOT));
    item.getStyleClass().add("side-item");
    item.setToggleGroup(group);
    item.setOnAction(event -> context.navigation().open(name));
    items.put(name, item);
    return item;
  }

  private Node clusterCard() {
    HBox first = LabelFactory.line(2, clusterName, LabelFactory.spacer(), clusterState);
    VBox card = new VBox(first, clusterFacts);
    card.getStyleClass().add("cluster-card");
    ClickableNode.makeClickable(
        card, texts.get("services.title"), () -> context.navigation().open(PageName.SERVICES));
    return card;
  }

  Node node() {
    return node;
  }

  /** Marks the page that is shown. */
  void choose(PageName name) {
    Objects.requireNonNull(items.get(name)).setSelected(true);
  }

  void refresh() {
    ConnectionState state = context.connection().state().get();
    if (state instanceof ConnectionState.NoCluster) {
      show(
          texts.get("shell.thisComputer"), StatusTone.NEUTRAL, "off", texts.get("shell.noCluster"));
    } else if (state instanceof ConnectionState.Connecting connecting) {
      show(
          ClusterNames.label(context, connecting.cluster()),
          StatusTone.NEUTRAL,
          "connecting",
          texts.get("shell.connecting"));
    } else if (state instanceof ConnectionState.Stopping stopping) {
      show(
          ClusterNames.label(context, stopping.cluster()),
          StatusTone.NEUTRAL,
          "stopping",
          texts.get("shell.stopping"));
    } else if (state instanceof ConnectionState.Lost lost) {
      String age = texts.formats().ago(lost.since(), context.clock().instant());
      show(
          ClusterNames.label(context, lost.cluster()),
          StatusTone.DANGER,
          "lost",
          texts.get("shell.lastAnswer", age));
    } else if (state instanceof ConnectionState.Refused refused) {
      show(
          ClusterNames.label(context, refused.cluster()),
          StatusTone.DANGER,
          "refused",
          texts.get("shell.wrongToken"));
    } else if (state instanceof ConnectionState.Connected connected) {
      showUp(connected);
    }
  }

  private void showUp(ConnectionState.Connected connected) {
    ClusterView view = context.connection().snapshot().get().cluster();
    if (view == null) {
      return;
    }
    long workers = view.workers().stream().filter(WorkerView::isUp).count();
    boolean complete = workers == view.workers().size();
    Health.State health = view.health().status();
    // The cluster itself counts as up as long as it has a worker.
    Health.State shown = complete || health != Health.State.UP ? health : Health.State.DEGRADED;
    show(
        ClusterNames.label(context, connected.cluster()),
        StatusTone.of(shown),
        shown.name().toLowerCase(Locale.ROOT),
        complete
            ? texts.get("shell.clusterFacts", workers)
            : texts.get("shell.someWorkers", workers, view.workers().size()));
  }

  private void show(String name, StatusTone tone, String word, String facts) {
    clusterName.setText(name);
    clusterState.show(tone, texts.get("shell.cluster." + word));
    clusterFacts.setText(facts);
  }

  @Override
  public void close() {
    context.connection().state().removeListener(changed);
    context.connection().snapshot().removeListener(changed);
  }
}
