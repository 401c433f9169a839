package io.trainyard.desktop.shared.network;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.control.ModelTypeColour;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.QuadCurveTo;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;

/**
 * Draws a network from the master's table of its layers, from left to right, in whatever size it
 * gets. The captions say more the more room there is.
 */
public final class NetworkDiagram extends Pane {
  private static final double CAPTION_LINE = 13;
  private static final double LETTER_WIDTH = 6.2;

  /** Below this width of each stage, poolings get no figure of their own. */
  private static final double ROOMY_SLOT = 44;

  /** From this height on, the captions may have two lines. */
  private static final double TALL = 120;

  private static final int ENCODER_LAYERS = 4;
  private static final double ENCODER_WIDTH = 48;

  private final ModelType model;
  private final boolean encoder;
  private List<Integer> input = List.of();
  private List<LayerView> layers = List.of();
  private int marked;

  /** With {@code encoder}, the frozen layers of an encoder are drawn before the input. */
  public NetworkDiagram(ModelType model, boolean encoder) {
    this.model = model;
    this.encoder = encoder;
    ModelTypeColour.mark(this, model);
    setMouseTransparent(true);
    setMinWidth(0);
    setPrefWidth(0);
    layoutBoundsProperty().addListener((o, before, now) -> draw());
  }

  /** Shows a network. Without layers, it shows a sketch of the model type, without captions. */
  public void show(List<Integer> inputShape, List<LayerView> table) {
    if (!input.equals(inputShape) || !layers.equals(table)) {
      input = inputShape;
      layers = table;
      draw();
    }
  }

  /** Highlights the stage that has the layer with this number; none for 0. */
  public void mark(int number) {
    if (marked != number) {
      marked = number;
      draw();
    }
  }

  private void draw() {
    List<StageFigure> figures = arrange(stages());
    Group drawing = new Group();
    List<Node> nodes = drawing.getChildren();
    figures.stream().filter(this::isMarked).forEach(figure -> nodes.add(highlight(figure)));
    for (int i = 1; i < figures.size(); i++) {
      nodes.addAll(figures.get(i - 1).linesTo(figures.get(i)));
    }
    figures.forEach(figure -> nodes.addAll(figure.shapes()));
    figures.stream()
        .filter(figure -> !figure.stage().block().isEmpty())
        .collect(Collectors.groupingBy(figure -> figure.stage().block()))
        .values()
        .forEach(block -> nodes.addAll(skipConnection(block)));
    nodes.addAll(encoder ? encoderBefore(figures.get(0)) : List.of());
    nodes.addAll(layers.isEmpty() ? List.of() : captions(figures));
    // The drawing follows the size of this pane, so it must not ask for one.
    drawing.setManaged(false);
    getChildren().setAll(drawing);
  }

  private List<DiagramStage> stages() {
    if (layers.isEmpty() || input.isEmpty()) {
      return DiagramStage.sketch(model);
    }
    List<DiagramStage> all = DiagramStage.of(input, layers, true);
    return all.size() * ROOMY_SLOT <= getWidth() ? all : DiagramStage.of(input, layers, false);
  }

  /** Squeezes the widest slots first, and centres the figures if there is room to spare. */
  private List<StageFigure> arrange(List<DiagramStage> stages) {
    double top = stages.stream().allMatch(stage -> stage.block().isEmpty()) ? 4 : 12;
    double height = Math.max(1, captionTop() - top - 4);
    int side = stages.stream().mapToInt(DiagramStage::side).max().orElseThrow();
    double[] slots =
        stages.stream()
            .mapToDouble(stage -> StageFigure.preferredSlot(stage, height, side))
            .toArray();
    double before = encoder ? ENCODER_WIDTH : 0;
    double room = Math.max(1, getWidth() - before);
    double scale = Math.min(1, room / DoubleStream.of(slots).sum());
    double even = scale == 1 ? 0 : room / slots.length;
    double left = before + (room - scale * DoubleStream.of(slots).sum()) / 2;
    List<StageFigure> figures = new ArrayList<>();
    for (int i = 0; i < slots.length; i++) {
      double slot = scale * scale * slots[i] + (1 - scale) * even;
      figures.add(new StageFigure(stages.get(i), left, slot, top + height / 2, height, side));
      left += slot;
    }
    return figures;
  }

  private double captionTop() {
    return getHeight() - CAPTION_LINE * (getHeight() < TALL ? 1 : 2) - 2;
  }

  /** The row of a residual block has no stage, and marks those of its layers. */
  private boolean isMarked(StageFigure figure) {
    return figure.stage().numbers().contains(marked)
        || layers.stream()
            .filter(layer -> Objects.equals(layer.number(), marked))
            .anyMatch(layer -> layer.name().equals(figure.stage().block()));
  }

  private Shape highlight(StageFigure figure) {
    return StageFigure.styled(
        new Rectangle(figure.left(), 0, figure.slot(), getHeight()), "art-mark");
  }

  /** An arc over the block, which ends where the shortcut is added. */
  private static List<Shape> skipConnection(List<StageFigure> block) {
    StageFigure first = block.get(0);
    double radius = Math.min(3.5, first.slot() / 9);
    double from = first.left() + radius;
    double to = block.getLast().right() - radius / 2;
    double top = first.middle() - first.height() / 2 - 4;
    double bend = Math.min(8, first.slot() / 3);
    Path arc =
        new Path(
            new MoveTo(from, first.middle()),
            new LineTo(from, top + bend),
            new QuadCurveTo(from, top, from + bend, top),
            new LineTo(to - bend, top),
            new QuadCurveTo(to, top, to, top + bend),
            new LineTo(to, first.middle()));
    return List.of(
        StageFigure.styled(arc, "art-skip"),
        StageFigure.styled(new Circle(to, first.middle(), radius), "art-sum"));
  }

  private static List<Shape> encoderBefore(StageFigure first) {
    List<Shape> blocks = new ArrayList<>();
    for (int layer = 0; layer < ENCODER_LAYERS; layer++) {
      double height = first.height() * (1 - 0.1 * layer);
      double x = first.center() - 10 - (ENCODER_LAYERS - layer) * 13;
      Rectangle block = new Rectangle(x, first.middle() - height / 2, 9, height);
      block.setArcWidth(4);
      block.setArcHeight(4);
      blocks.add(StageFigure.styled(block, "art-frozen"));
    }
    return blocks;
  }

  /** Names and shapes if all of them fit, and else the widths for which there is room. */
  private List<Shape> captions(List<StageFigure> figures) {
    boolean full =
        getHeight() >= TALL
            && figures.stream().allMatch(f -> widthOf(shapeOf(f.stage().shape())) <= f.slot());
    List<Shape> captions = new ArrayList<>();
    double taken = 0;
    for (StageFigure figure : figures) {
      DiagramStage stage = figure.stage();
      String text = full ? shapeOf(stage.shape()) : Integer.toString(stage.width());
      if (full) {
        captions.add(caption(figure, stage.kind().replaceFirst("^global.*", "global"), 1));
        captions.add(caption(figure, text, 2));
      } else if (!(stage.kind().equals(DiagramStage.INPUT) && stage.shape().size() > 1)
          && figure.center() - widthOf(text) / 2 >= taken) {
        captions.add(caption(figure, text, 1));
        taken = figure.center() + widthOf(text) / 2 + 4;
      }
    }
    return captions;
  }

  /** Writes a shape such as 16×32×32. */
  public static String shapeOf(List<Integer> shape) {
    return shape.stream().map(String::valueOf).collect(Collectors.joining("×"));
  }

  private static double widthOf(String text) {
    return LETTER_WIDTH * text.length();
  }

  private Shape caption(StageFigure figure, String words, int line) {
    double width = widthOf(words) + 20;
    Text text =
        new Text(figure.center() - width / 2, captionTop() + line * CAPTION_LINE - 3, words);
    text.setWrappingWidth(width);
    text.setTextAlignment(TextAlignment.CENTER);
    return StageFigure.styled(text, "art-caption");
  }
}
