package io.trainyard.desktop.chart.items;

import io.trainyard.desktop.chart.ItemPlot;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.ThemePalette;
import java.awt.geom.Line2D;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.paint.Color;
import org.jspecify.annotations.Nullable;

/**
 * A chart of separate items. The pointer or the arrow keys highlight one of them, and a double
 * click or Enter opens it. Use it on the JavaFX thread.
 */
public abstract class ItemChart extends ItemPlot {
  private static final double REACH = 14;
  private static final double FADED = 0.12;

  private final String name;
  private final Consumer<String> open;
  private final ItemHighlight highlight = new ItemHighlight();
  private final Label hint = LabelFactory.placeholder("");
  private ChartItems items = ChartItems.NONE;
  private @Nullable String highlightedId;

  /** Null while the keyboard is used. */
  private @Nullable Point2D pointer;

  /**
   * The texts and actions of a chart.
   *
   * @param name title for screen readers
   * @param hint text shown while there are no items
   * @param open opens an item by its id
   */
  public record Config(String name, String hint, Consumer<String> open) {}

  ItemChart(Config config, ActiveTheme activeTheme, Insets margins, String gridColour) {
    super(activeTheme, margins, DOT, gridColour);
    this.name = config.name();
    this.open = config.open();
    getStyleClass().add("chart-pane");
    setFocusTraversable(true);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setAccessibleText(name);
    hint.setText(config.hint());

    getChildren().addAll(highlight, hint);
    addEventHandler(MouseEvent.MOUSE_MOVED, this::moved);
    addEventHandler(MouseEvent.MOUSE_EXITED, event -> highlight(null));
    addEventHandler(MouseEvent.MOUSE_CLICKED, this::clicked);
    addEventHandler(KeyEvent.KEY_PRESSED, this::key);
  }

  /** Replaces the items; the highlighted one stays highlighted. */
  public void show(ChartItems next) {
    items = next;
    hint.setVisible(next.items().isEmpty());
    canvas().setVisible(!next.items().isEmpty());
    redraw();
  }

  final ChartItems items() {
    return items;
  }

  /** The places of an item as fractions of the plot; empty if it lacks a value. */
  abstract List<Point2D> places(Item item);

  /** Whether the user has filtered the item out, which fades it. */
  boolean isFaded(Item item) {
    return false;
  }

  abstract void drawWithTicks(List<Mark> marks);

  @Override
  protected final void draw() {
    // Faded items are behind the others.
    drawWithTicks(
        items.items().stream()
            .filter(item -> !places(item).isEmpty())
            .sorted(Comparator.comparing(this::isFaded))
            .map(item -> new Mark(places(item), colour(item)))
            .toList());
    highlight(highlightedId);
  }

  private Color colour(Item item) {
    ThemePalette palette = palette();
    Color colour =
        palette.colour("series-2").interpolate(palette.colour("series-1"), items.result(item));
    return isFaded(item) ? colour.deriveColor(0, 1, 1, FADED) : colour;
  }

  private void moved(MouseEvent event) {
    Point2D at = new Point2D(event.getX(), event.getY());
    pointer = at;
    highlight(itemAt(at).map(Item::id).orElse(null));
  }

  private Optional<Item> itemAt(Point2D at) {
    return active().stream()
        .filter(item -> distance(item, at) <= REACH)
        .min(Comparator.comparingDouble(item -> distance(item, at)));
  }

  /** The items that can be highlighted. */
  private List<Item> active() {
    return items.items().stream()
        .filter(item -> !isFaded(item) && !places(item).isEmpty())
        .toList();
  }

  private double distance(Item item, Point2D at) {
    return distanceToLine(places(item).stream().map(this::pixel).toList(), at);
  }

  /** The shortest distance from a point to a line with at least one corner. */
  static double distanceToLine(List<Point2D> corners, Point2D from) {
    double shortest = corners.get(0).distance(from);
    for (int i = 1; i < corners.size(); i++) {
      Point2D start = corners.get(i - 1);
      Point2D end = corners.get(i);
      Line2D segment = new Line2D.Double(start.getX(), start.getY(), end.getX(), end.getY());
      shortest = Math.min(shortest, segment.ptSegDist(from.getX(), from.getY()));
    }
    return shortest;
  }

  private void clicked(MouseEvent event) {
    requestFocus();
    if (event.getClickCount() == 2 && highlightedId != null) {
      open.accept(highlightedId);
    }
  }

  private void key(KeyEvent event) {
    KeyCode key = event.getCode();
    if (key == KeyCode.ENTER && highlightedId != null) {
      open.accept(highlightedId);
    } else if (key == KeyCode.RIGHT || key == KeyCode.DOWN) {
      step(1);
    } else if (key == KeyCode.LEFT || key == KeyCode.UP) {
      step(-1);
    } else {
      return;
    }
    event.consume();
  }

  /** Highlights the next worse or better item; the best one first. */
  private void step(int by) {
    List<String> ids = active().stream().map(Item::id).toList();
    if (!ids.isEmpty()) {
      pointer = null;
      int from = highlightedId == null ? -1 : ids.indexOf(highlightedId);
      int to = from < 0 ? 0 : Math.max(0, Math.min(ids.size() - 1, from + by));
      highlight(ids.get(to));
    }
  }

  private void highlight(@Nullable String id) {
    Optional<Item> item = active().stream().filter(known -> known.id().equals(id)).findFirst();
    highlightedId = item.map(Item::id).orElse(null);
    highlight.hide();
    item.ifPresent(this::drawHighlight);
    setAccessibleText(item.map(this::spoken).orElse(name));
  }

  private String spoken(Item item) {
    StringBuilder text = new StringBuilder(name).append(". ").append(item.name());
    item.readings()
        .forEach(reading ->
            text.append(", ").append(reading.name()).append(" ").append(reading.value()));
    return text.toString();
  }

  private void drawHighlight(Item item) {
    List<Point2D> pixels = places(item).stream().map(this::pixel).toList();
    Point2D anchor = pointer == null ? pixels.getLast() : pointer;
    highlight.show(item, pixels, anchor);
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    double height = getHeight();
    highlight.resize(width, height);
    double hintHeight = hint.prefHeight(width);
    hint.resizeRelocate(0, (height - hintHeight) / 2, width, hintHeight);
    super.layoutChildren();
  }
}
