package io.trainyard.desktop.page.services;

import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Orientation;
import javafx.scene.Group;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.CubicCurve;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** The cluster in three connected rows: master, data services, workers. */
final class ClusterDiagram extends Pane {
  private static final double GAP = 14;
  private static final double ROW_GAP = 40;
  private static final double MAX_BOX_WIDTH = 240;

  /** This is wide enough for an address. With more boxes than fit, a row has several lines. */
  private static final double MIN_BOX_WIDTH = 194;

  private final Group connections = new Group();
  private final List<List<VBox>> rows = new ArrayList<>();
  private List<List<ServiceSummary>> shown = List.of();
  private Consumer<String> onClick = name -> {};

  ClusterDiagram() {
    getChildren().add(connections);
    connections.setManaged(false);
    setMinWidth(0);
  }

  /** Boxes beside each other, and their place. */
  private record Line(List<VBox> boxes, double top, double boxWidth, double height) {}

  /** The listener receives the name of a service. */
  void setOnClick(Consumer<String> listener) {
    onClick = listener;
  }

  void show(List<List<ServiceSummary>> services) {
    if (services.equals(shown)) {
      return;
    }
    shown = services;
    ClickableNode.updateKeepingFocus(this, this::createBoxes);
  }

  private void createBoxes() {
    getChildren().setAll(connections);
    rows.clear();
    for (List<ServiceSummary> row : shown) {
      if (!row.isEmpty()) {
        List<VBox> boxes = row.stream().map(this::box).toList();
        rows.add(boxes);
        getChildren().addAll(boxes);
      }
    }
    createConnections();
    // New boxes need their styles before the layout measures them.
    applyCss();
    requestLayout();
    requestParentLayout();
  }

  private VBox box(ServiceSummary service) {
    HBox head =
        LabelFactory.line(
            2,
            LabelFactory.strong(service.name()),
            LabelFactory.spacer(),
            new StatePill(service.tone(), service.word()),
            new FontIcon(Material2AL.CHEVRON_RIGHT));
    VBox box = new VBox(head);
    box.getStyleClass().addAll("service-node", "pickable");
    box.setId("service-" + service.name());
    ClickableNode.makeClickable(box, service.name(), () -> onClick.accept(service.name()));
    if (service.tone() == StatusTone.WARNING || service.tone() == StatusTone.DANGER) {
      box.getStyleClass().add(service.tone().style());
    }
    if (!service.address().isBlank()) {
      box.getChildren().add(LabelFactory.of(service.address(), "mono", "muted"));
    }
    box.getChildren().add(LabelFactory.wrapped(String.join(" · ", service.facts()), "caption"));
    Tooltip.install(
        box,
        new Tooltip(
            String.join(
                "\n", service.name(), service.address(), String.join("\n", service.facts()))));
    return box;
  }

  private List<Line> lines(double width) {
    List<Line> lines = new ArrayList<>();
    double fitting = Math.floor((width + GAP) / (MIN_BOX_WIDTH + GAP));
    double top = 0;
    for (List<VBox> row : rows) {
      int max = (int) Math.max(1, Math.min(row.size(), fitting));
      int lineCount = (row.size() + max - 1) / max;
      int each = (row.size() + lineCount - 1) / lineCount;
      double boxWidth = Math.floor(Math.min(MAX_BOX_WIDTH, (width - GAP * (each - 1)) / each));
      for (int from = 0; from < row.size(); from += each) {
        List<VBox> boxes = row.subList(from, Math.min(row.size(), from + each));
        double height = boxes.stream().mapToDouble(box -> box.prefHeight(boxWidth)).max().orElse(0);
        lines.add(new Line(boxes, top, boxWidth, Math.ceil(height)));
        top += Math.ceil(height) + GAP;
      }
      top += ROW_GAP - GAP;
    }
    return lines;
  }

  /** The texts of narrow boxes take several lines. */
  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefHeight(double width) {
    List<Line> lines = lines(width < 0 ? getWidth() : width);
    return lines.isEmpty() ? 0 : bottom(lines.getLast());
  }

  private static double bottom(Line line) {
    return line.top() + line.height();
  }

  @Override
  protected void layoutChildren() {
    for (Line line : lines(getWidth())) {
      int count = line.boxes().size();
      double x = (getWidth() - count * line.boxWidth() - GAP * (count - 1)) / 2;
      for (VBox box : line.boxes()) {
        box.resizeRelocate(Math.rint(x), Math.rint(line.top()), line.boxWidth(), line.height());
        x += line.boxWidth() + GAP;
      }
    }
    layoutConnections();
  }

  private void createConnections() {
    connections.getChildren().clear();
    for (int i = 0; i + 1 < rows.size(); i++) {
      for (int j = 0; j < rows.get(i).size() * rows.get(i + 1).size(); j++) {
        CubicCurve curve = new CubicCurve();
        curve.getStyleClass().add("wire");
        curve.setFill(null);
        connections.getChildren().add(curve);
      }
    }
  }

  private void layoutConnections() {
    int next = 0;
    for (int i = 0; i + 1 < rows.size(); i++) {
      for (VBox above : rows.get(i)) {
        for (VBox below : rows.get(i + 1)) {
          CubicCurve curve = (CubicCurve) connections.getChildren().get(next++);
          place(curve, above, below);
          // Wires to further lines would run behind the boxes of the first.
          curve.setVisible(below.getLayoutY() == rows.get(i + 1).get(0).getLayoutY());
        }
      }
    }
  }

  private static void place(CubicCurve curve, VBox above, VBox below) {
    double x = above.getLayoutX() + above.getWidth() / 2;
    double y = above.getLayoutY() + above.getHeight();
    double toX = below.getLayoutX() + below.getWidth() / 2;
    double toY = below.getLayoutY();
    curve.setStartX(x);
    curve.setStartY(y);
    curve.setControlX1(x);
    curve.setControlY1(y + ROW_GAP / 2);
    curve.setControlX2(toX);
    curve.setControlY2(toY - ROW_GAP / 2);
    curve.setEndX(toX);
    curve.setEndY(toY);
  }
}
