package io.trainyard.desktop.shared.network;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.Shape;

/**
 * Draws a stage into its slot of a diagram: a picture as a stack of feature maps, time steps as a
 * chain of cells, and a vector as a column of dots. Wider layers have more shapes, but not one for
 * each unit.
 *
 * @param middle the y of the diagram's axis
 * @param height that of the highest figures
 * @param largestSide that of the largest picture of the network
 */
record StageFigure(
    DiagramStage stage, double left, double slot, double middle, double height, int largestSide) {
  private static final int MAX_DOTS = 6;
  private static final int STEPS = 3;

  /** The width of the slot in which nothing has to be squeezed. */
  static double preferredSlot(DiagramStage stage, double height, int largestSide) {
    return stage.isPicture() ? face(stage, height, largestSide) + 0.5 * height : 0.8 * height;
  }

  private static double face(DiagramStage stage, double height, int largestSide) {
    return 0.8 * height * Math.max(0.2, Math.pow((double) stage.side() / largestSide, 0.6));
  }

  double center() {
    return left + slot / 2;
  }

  double right() {
    return left + slot;
  }

  List<Shape> shapes() {
    if (stage.isPicture()) {
      return featureMaps();
    }
    double radius = Math.min(Math.min(5, height / 15), slot / 3);
    return stage.hasSteps()
        ? cells()
        : ports().stream().map(y -> styled(new Circle(center(), y, radius), "art-dot")).toList();
  }

  /** In a narrow slot, the stack becomes a single slab. */
  private List<Shape> featureMaps() {
    double face = face(stage, height, largestSide);
    double room = slot * 0.72;
    long wanted = stage.width() <= 3 ? stage.width() : Math.round(Math.sqrt(stage.width()));
    long behind = Math.min(Math.min(wanted - 1, 8), (long) (room * 0.35 / 2.6));
    double width = Math.min(face, room - 2.6 * behind);
    List<Shape> maps = new ArrayList<>();
    for (int i = 0; i <= behind; i++) {
      double shift = i - behind / 2.0;
      maps.add(box(center() + 2.6 * shift, middle + 1.6 * shift, width, face));
    }
    return maps;
  }

  private List<Shape> cells() {
    boolean input = stage.kind().equals(DiagramStage.INPUT);
    List<Shape> cells = new ArrayList<>();
    if (!input) {
      double reach = height * 0.38;
      cells.add(styled(new Line(center(), middle - reach, center(), middle + reach), "art-flow"));
    }
    double width = Math.min(slot * 0.7, height * (input ? 0.3 : 0.45));
    ports().forEach(y -> cells.add(box(center(), y, width, height * (input ? 0.1 : 0.24))));
    return cells;
  }

  private Shape box(double x, double y, double width, double boxHeight) {
    Rectangle box = new Rectangle(x - width / 2, y - boxHeight / 2, width, boxHeight);
    box.setArcWidth(4);
    box.setArcHeight(4);
    boolean fixed = stage.kind().equals(DiagramStage.INPUT) || stage.kind().equals("whiten");
    return styled(
        box, fixed ? "art-frozen" : stage.kind().endsWith("pool") ? "art-pool" : "art-box");
  }

  /** Where lines meet the figure. A vector has one dot more for each factor of 4. */
  private List<Double> ports() {
    long dots = Math.min(MAX_DOTS, (long) Math.ceil(Math.log(stage.width()) / Math.log(4) - 1e-9));
    long fewest = Math.min(stage.width(), 3);
    long count = stage.isPicture() ? 1 : stage.hasSteps() ? STEPS : Math.max(fewest, dots);
    double gap = height * (stage.hasSteps() ? 0.38 : 0.18);
    return LongStream.range(0, count)
        .mapToObj(i -> middle + (i - (count - 1) / 2.0) * gap)
        .toList();
  }

  /** Time steps lead to time steps, and a dense layer is connected to all that is before it. */
  List<Shape> linesTo(StageFigure next) {
    boolean stepwise = stage.hasSteps() && next.stage.hasSteps();
    boolean onlyLastStep = stage.hasSteps() && stage.shape().size() == 1;
    String style = stepwise || next.stage.isPicture() ? "art-axis" : "art-link";
    List<Shape> lines = new ArrayList<>();
    for (double from : onlyLastStep ? ports().subList(STEPS - 1, STEPS) : ports()) {
      for (double to : stepwise ? List.of(from) : next.ports()) {
        lines.add(styled(new Line(center(), from, next.center(), to), style));
      }
    }
    return lines;
  }

  static Shape styled(Shape shape, String style) {
    shape.getStyleClass().add(style);
    return shape;
  }
}
