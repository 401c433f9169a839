package io.trainyard.desktop.shell;

import io.trainyard.contract.team.Person;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.StatePill;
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

/** The side bar: the places, the notifications, and the state of the cluster. */
final class SideBar extends VBox implements AutoCloseable {
  private final PageContext context;
  private final Translations texts;
  private final Map<PageName, ToggleButton> items = new EnumMap<>(PageName.class);
  private final ToggleGroup group = new ToggleGroup();
  private final Label clusterName = LabelFactory.strong("");
  private final StatePill clusterState = new StatePill();
  private final Label clusterFacts = LabelFactory.caption("");
  private final ChangeListener<Object> changed = (o, before, now) -> refresh();

  SideBar(PageContext context, Node notifications) {
    super(2);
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
    clusterFacts.setWrapText(true);
    clusterFacts.setMinHeight(Label.USE_PREF_SIZE);
    getStyleClass().add("side-bar");
    getChildren().add(brand());
    PageName.PLACES.forEach(name -> getChildren().add(item(name)));
    VBox.setVgrow(notifications, Priority.ALWAYS);
    VBox below = new VBox(8, clusterCard(), item(PageName.SETTINGS));
    getChildren().addAll(notifications, below);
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

  private ToggleButton item(PageName name) {
    String title = texts.get(name.titleKey());
    HBox inside =
        LabelFactory.line(10, new FontIcon(name.icon()), LabelFactory.of(title, "side-word"));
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

  void choose(PageName name) {
    Objects.requireNonNull(items.get(name)).setSelected(true);
  }

  void refresh() {
    ClusterCondition condition = ClusterCondition.of(context);
    clusterName.setText(clusterLabel());
    clusterState.show(condition.tone(), condition.word());
    Person me = context.snapshot().me();
    String who =
        me.submitter() == null
            ? ""
            : me.name() + " · " + texts.of("people.role.", me.role()) + "\n";
    clusterFacts.setText(who + condition.facts());
  }

  @Override
  public void close() {
    context.connection().state().removeListener(changed);
    context.connection().snapshot().removeListener(changed);
  }

  /** This computer is named here, because the language may have changed since it was found. */
  private String clusterLabel() {
    if (!context.usesLocalCluster()
        && context.connection().state().get() instanceof ConnectionState.OfCluster known) {
      return known.cluster();
    }
    return texts.get("shell.thisComputer");
  }
}
