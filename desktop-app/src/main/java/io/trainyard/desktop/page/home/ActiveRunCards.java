package io.trainyard.desktop.page.home;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Nodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Cards for the first active runs, and a link with the number of further ones. */
final class ActiveRunCards extends VBox {
  private static final int MAX_CARDS = 3;

  /** Three cards need more space than a small window has. */
  private static final double MIN_WIDTH_FOR_ALL = 900;

  private final PageContext context;

  private final HBox cards = new HBox(16);
  private final Hyperlink more = new Hyperlink();
  private final Map<String, RunCard> shown = new LinkedHashMap<>();
  private List<RunView> active = List.of();

  ActiveRunCards(PageContext context) {
    super(8);
    this.context = context;

    more.setId("more-active");
    more.setOnAction(event -> context.navigation().open(PageName.MODELS));
    more.managedProperty().bind(more.visibleProperty());
    more.setVisible(false);
    getChildren().addAll(cards, more);
    widthProperty().addListener((o, before, now) -> show(active));
  }

  void show(List<RunView> runs) {
    active = runs;
    boolean narrow = getWidth() > 0 && getWidth() < MIN_WIDTH_FOR_ALL;
    int max = narrow ? MAX_CARDS - 1 : MAX_CARDS;
    more.setVisible(active.size() > max);
    more.setText(context.texts().get("home.more", active.size() - max));
    List<RunView> few = active.stream().limit(max).toList();
    List<String> ids = few.stream().map(RunView::runId).toList();
    shown.entrySet().stream()
        .filter(card -> !ids.contains(card.getKey()))
        .forEach(card -> card.getValue().close());
    shown.keySet().retainAll(ids);
    for (RunView run : few) {
      shown.computeIfAbsent(run.runId(), id -> new RunCard(context, run)).show(run);
    }

    setVisible(!few.isEmpty());
    Nodes.setIfChanged(cards.getChildren(), List.copyOf(shown.values()));
  }

  void draw() {
    shown.values().forEach(RunCard::draw);
  }
}
