package io.trainyard.desktop.page.compare;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;

/** A chart for every metric, in sections. Only the charts in view exist and load their curves. */
final class ChartGrid extends VBox {
  private static final double SCROLL_BAR = 12;

  private final Translations texts;
  private final CompareLayout layout;
  private final ChartTools tools;
  private final Pane sheet = new Pane();
  private final ScrollPane scroll = Nodes.scrolling(sheet);
  private final Label hint = LabelFactory.placeholder("");
  private final Map<CardKey, MetricChartCard> cards = new HashMap<>();
  private final Map<String, Button> headings = new HashMap<>();
  private MetricNames names;
  private Map<String, List<String>> sections = Map.of();
  private List<LegendEntry> entries = List.of();
  private double scrolledBeforeEnlarging;

  /** What a card cannot change. */
  private record CardKey(String metric, String x, boolean enlarged) {}

  ChartGrid(Translations texts, CompareLayout layout, ChartTools tools) {
    super(6);
    this.texts = texts;
    this.layout = layout;
    this.tools = tools;
    this.names = new MetricNames(texts, List.of());
    StackPane area = new StackPane(scroll, hint);
    area.setMinHeight(0);
    area.setPrefHeight(0);
    setVgrow(area, Priority.ALWAYS);
    getChildren().addAll(tools.node(), area);
    Stream.of(scroll.vvalueProperty(), scroll.widthProperty(), scroll.heightProperty())
        .forEach(size -> size.subscribe((before, now) -> arrange()));
    layout.search.subscribe((before, now) -> {
      layout.enlarged.set("");
      scroll.setVvalue(0);
    });
    setOnKeyPressed(key -> {
      if (key.getCode() == KeyCode.ESCAPE && isEnlarged()) {
        toggleSize(layout.enlarged.get());
      }
    });
  }

  /** Call it each second, and after a change of the layout. Without runs it releases its charts. */
  void show(MetricNames nextNames, List<LegendEntry> nextEntries) {
    names = nextNames;
    entries = nextEntries;
    sections =
        isEnlarged()
            ? Map.of("", List.of(layout.enlarged.get()))
            : names.sections(layout.search.get());
    hint.setVisible(sections.isEmpty());
    hint.setText(texts.get(layout.search.get().isBlank() ? "compare.empty" : "compare.noMatch"));
    arrange();
    cards.values().forEach(card -> card.show(names, entries));
  }

  private boolean isEnlarged() {
    return names.having(layout.enlarged.get()).findAny().isPresent();
  }

  private void arrange() {
    double height = scroll.getHeight() - 2;
    if (height <= 0 || scroll.getWidth() <= 2 * SCROLL_BAR) {
      return;
    }
    Set<String> folded = layout.search.get().isBlank() ? layout.folded : Set.of();
    ChartPlaces places = ChartPlaces.of(sections, folded, scroll.getWidth() - 2, height);
    if (places.height() > height) {
      places = ChartPlaces.of(sections, folded, scroll.getWidth() - SCROLL_BAR, height);
    }
    sheet.setPrefHeight(places.height());
    sheet.setMinHeight(places.height());
    headings.keySet().retainAll(places.headings().keySet());
    places
        .headings()
        .forEach((section, place) -> put(heading(section, folded.contains(section)), place));
    // Once the user scrolls, the next charts are made ready before they appear.
    double margin = scroll.getVvalue() > 0 ? height / 2 : 0;
    double top = scroll.getVvalue() * Math.max(0, places.height() - height);
    showCards(places, new Rectangle2D(0, top - margin, scroll.getWidth(), height + 2 * margin));
  }

  private void showCards(ChartPlaces places, Rectangle2D view) {
    Map<CardKey, MetricChartCard> unused = new HashMap<>(cards);
    places
        .charts()
        .forEach((metric, place) -> {
          if (place.intersects(view)) {
            CardKey key = new CardKey(metric, tools.axisOf(metric), isEnlarged());
            unused.remove(key);
            put(cards.computeIfAbsent(key, any -> card(key, place)), place);
          }
        });
    unused.values().forEach(MetricChartCard::close);
    cards.keySet().removeAll(unused.keySet());
    // Tab follows the order of the children. Nodes that stay are not moved, and keep the focus.
    List<Region> wanted =
        Stream.<Region>concat(headings.values().stream(), cards.values().stream())
            .sorted(
                Comparator.comparingDouble(Region::getLayoutY)
                    .thenComparingDouble(Region::getLayoutX))
            .toList();
    sheet.getChildren().retainAll(wanted);
    for (int i = 0; i < wanted.size(); i++) {
      if (wanted.get(i).getParent() == null) {
        sheet.getChildren().add(i, wanted.get(i));
      }
    }
  }

  private static void put(Region node, Rectangle2D place) {
    node.setPrefSize(place.getWidth(), place.getHeight());
    node.resizeRelocate(place.getMinX(), place.getMinY(), place.getWidth(), place.getHeight());
  }

  private Button heading(String section, boolean folded) {
    Button heading = headings.computeIfAbsent(section, this::newHeading);
    String title = section.isEmpty() ? texts.get("compare.section") : section;
    heading.setText(title + "  ·  " + sections.getOrDefault(section, List.of()).size());
    heading.getGraphic().setRotate(folded ? 0 : 90);
    return heading;
  }

  private Button newHeading(String section) {
    Button heading =
        Buttons.of(
            Material2AL.CHEVRON_RIGHT,
            "",
            () -> {
              if (!layout.folded.remove(section)) {
                layout.folded.add(section);
              }
            });
    heading.getStyleClass().add("compare-section");
    return heading;
  }

  private MetricChartCard card(CardKey key, Rectangle2D place) {
    Button resize =
        Buttons.icon(
            key.enlarged() ? Material2AL.FULLSCREEN_EXIT : Material2AL.FULLSCREEN,
            texts.get(key.enlarged() ? "compare.shrink" : "compare.enlarge"),
            () -> toggleSize(key.metric()));
    MetricChartCard card =
        new MetricChartCard(
            tools.factory(key.x()),
            key.metric(),
            key.x(),
            resize,
            () -> tools.axes(x -> layout.ownAxes.put(key.metric(), x)));
    put(card, place);
    card.show(names, entries);
    return card;
  }

  private void toggleSize(String metric) {
    boolean shrinks = isEnlarged();
    scrolledBeforeEnlarging = shrinks ? scrolledBeforeEnlarging : scroll.getVvalue();
    layout.enlarged.set(shrinks ? "" : metric);
    scroll.layout();
    scroll.setVvalue(shrinks ? scrolledBeforeEnlarging : 0);
    Optional.ofNullable(cards.get(new CardKey(metric, tools.axisOf(metric), !shrinks)))
        .ifPresent(MetricChartCard::focus);
  }
}
