package io.trainyard.desktop.page.training;

import io.trainyard.desktop.control.ModelTypeColour;
import io.trainyard.desktop.shared.choice.ModelOption;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.NumberBinding;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;

/**
 * Draws a small diagram of a network: its hidden layers with their units, and its convolutions with
 * their filters. Larger layers have more shapes, but not one for each unit.
 */
final class NetworkDiagram {
  private static final double HEIGHT = 116;
  private static final double WIDTH = 210;

  /** The distance between the dots of an MLP's layer, by their number. */
  private static final double[] DOT_GAPS = {0, 0, 26, 22, 18, 15.5, 13};

  private static final int INPUT_DOTS = 6;
  private static final int OUTPUT_DOTS = 3;
  private static final int ENCODER_LAYERS = 4;
  private static final double DIGIT_WIDTH = 6.5;

  /** The distance between the dense layers of a CNN. */
  private static final double DENSE_STEP = 22;

  private NetworkDiagram() {}

  /** Draws a network from the units of its hidden layers and the filters of its convolutions. */
  static Node of(ModelOption model, List<Integer> units, List<Integer> filters) {
    Group picture =
        model.pretrained()
            ? encoded(units)
            : switch (model.type()) {
              case LSTM -> cells(units);
              default -> filters.isEmpty() ? layers(units, WIDTH) : convolutions(filters, units);
            };
    StackPane frame = new StackPane(picture);
    // Four cards in a small window are narrower than the drawing.
    NumberBinding scale =
        Bindings.min(1, frame.widthProperty().divide(picture.getLayoutBounds().getWidth()));
    picture.scaleXProperty().bind(scale);
    picture.scaleYProperty().bind(scale);
    ModelTypeColour.mark(frame, model.type());
    frame.setMinHeight(HEIGHT);
    frame.setPrefHeight(HEIGHT);
    frame.setMinWidth(0);
    frame.setMouseTransparent(true);
    return frame;
  }

  /** One dot for 1 to 4 units, and one more for each further factor of 4. */
  private static int dots(int units) {
    double bits = Math.log(units) / Math.log(2);
    return (int) Math.max(1, Math.min(INPUT_DOTS, Math.ceil(bits / 2)));
  }

  /** Draws a CNN: an image, feature maps that become smaller, dense layers and the output. */
  private static Group convolutions(List<Integer> filters, List<Integer> units) {
    double scale = Math.min(1, WIDTH / drawConvolutions(new Group(), filters, units, 1));
    Group group = new Group();
    drawConvolutions(group, filters, units, scale);
    return group;
  }

  /** Returns the width of the drawing. */
  private static double drawConvolutions(
      Group group, List<Integer> filters, List<Integer> units, double scale) {
    List<Caption> captions = new ArrayList<>();
    double middle = 32;
    double size = 50 * scale;
    group.getChildren().add(square(0, middle - size / 2, size, "art-cnn"));
    double x = size + 10 * scale;
    size = 44 * scale;
    for (int count : filters) {
      int maps = (int) Math.max(1, Math.min(12, Math.round(Math.sqrt(count))));
      double depth = 2.4 * scale * (maps - 1);
      double top = middle - (size + depth / 1.5) / 2;
      for (int i = 0; i < maps; i++) {
        double back = 2.4 * scale * i;
        String style = i == maps - 1 ? "art-cnn" : "art-cnn-back";
        group.getChildren().add(square(x + back, top + back / 1.5, size, style));
      }
      captions.add(new Caption(x, size + depth, count));
      x += size + depth + 10 * scale;
      size *= 0.7;
    }
    x += 4 * scale;
    for (int count : units) {
      column(group, x, middle, dots(count), scale);
      double step = DENSE_STEP * scale;
      captions.add(new Caption(x + 3 * scale - step / 2, step, count));
      x += DENSE_STEP * scale;
    }
    column(group, x, middle, OUTPUT_DOTS, scale);
    write(group, captions);
    return x + 6 * scale;
  }

  private static void column(Group group, double x, double middle, int squares, double scale) {
    for (int i = 0; i < squares; i++) {
      double y = middle - 3 + (i - (squares - 1) / 2.0) * 10;
      group.getChildren().add(square(x, y, 6 * scale, "art-cnn"));
    }
  }

  private static Node square(double x, double y, double size, String style) {
    Rectangle square = new Rectangle(x, y, size, size);
    square.setArcWidth(4);
    square.setArcHeight(4);
    square.getStyleClass().add(style);
    return square;
  }

  /** Draws the frozen layers of an encoder in front of the MLP that is trained. */
  private static Group encoded(List<Integer> units) {
    Group group = layers(units, WIDTH / 2);
    for (int layer = 0; layer < ENCODER_LAYERS; layer++) {
      double height = 76 - 8 * layer;
      Rectangle block =
          new Rectangle((layer - ENCODER_LAYERS) * 13 - 8, 32 - height / 2, 9, height);
      block.setArcWidth(4);
      block.setArcHeight(4);
      block.getStyleClass().add("art-frozen");
      group.getChildren().add(block);
    }
    return group;
  }

  /** Draws an MLP as fully connected layers. */
  private static Group layers(List<Integer> units, double width) {
    List<Integer> layers = new ArrayList<>(List.of(INPUT_DOTS));
    units.forEach(count -> layers.add(dots(count)));
    layers.add(OUTPUT_DOTS);
    double step = Math.min(66, (width - 12) / (layers.size() - 1));
    List<Caption> captions = new ArrayList<>();
    Group lines = new Group();
    Group dots = new Group();
    for (int layer = 0; layer < layers.size(); layer++) {
      double x = layer * step;
      for (double y : heights(layers.get(layer))) {
        if (layer + 1 < layers.size()) {
          for (double next : heights(layers.get(layer + 1))) {
            lines.getChildren().add(line(x, y, x + step, next, "art-mlp-line"));
          }
        }
        Circle dot = new Circle(x, y, 4.8);
        dot.getStyleClass().add("art-mlp");
        dots.getChildren().add(dot);
      }
      if (layer > 0 && layer <= units.size()) {
        captions.add(new Caption(x - step / 2, step, units.get(layer - 1)));
      }
    }
    write(dots, captions);
    return new Group(lines, dots);
  }

  private static double[] heights(int dots) {
    double[] heights = new double[dots];
    for (int i = 0; i < dots; i++) {
      heights[i] = 32 + (i - (dots - 1) / 2.0) * DOT_GAPS[dots];
    }
    return heights;
  }

  /** Draws an LSTM as a chain of cells for each layer, with inputs and outputs. */
  private static Group cells(List<Integer> units) {
    Group group = new Group();
    int layers = units.size();
    double gap = layers == 1 ? 16 : 24.0 / layers;
    double height = Math.min(36, (76 - gap * (layers - 1)) / layers);
    double last = (layers - 1) * (height + gap) + height;
    for (int i = 0; i < 4; i++) {
      double middle = i * 50 + 17;
      group.getChildren().add(line(middle, -14, middle, last + 14, "art-thin"));
    }
    for (int layer = 0; layer < layers; layer++) {
      double y = layer * (height + gap);
      group.getChildren().add(line(0, y + height / 2, 184, y + height / 2, "art-lstm-line"));
      for (int i = 0; i < 4; i++) {
        Rectangle cell = new Rectangle(i * 50, y, 34, height);
        cell.setArcWidth(Math.min(10, height / 2));
        cell.setArcHeight(Math.min(10, height / 2));
        cell.getStyleClass().add("art-lstm");
        group.getChildren().add(cell);
      }
      text(group, 186, 28, y + height / 2 + 3.5, units.get(layer));
    }
    return group;
  }

  private static Line line(double x, double y, double toX, double toY, String style) {
    Line line = new Line(x, y, toX, toY);
    line.getStyleClass().add(style);
    return line;
  }

  /** A number below a layer that has this width. */
  private record Caption(double x, double width, int number) {
    boolean fits() {
      return width >= DIGIT_WIDTH * Integer.toString(number).length();
    }
  }

  /** Writes all numbers or, if there is too little space, none; the card lists them, too. */
  private static void write(Group group, List<Caption> captions) {
    if (captions.stream().allMatch(Caption::fits)) {
      captions.forEach(caption -> text(group, caption.x(), caption.width(), 84, caption.number()));
    }
  }

  private static void text(Group group, double x, double width, double y, int number) {
    Text text = new Text(x, y, Integer.toString(number));
    text.setWrappingWidth(width);
    text.setTextAlignment(TextAlignment.CENTER);
    text.getStyleClass().add("art-caption");
    group.getChildren().add(text);
  }
}
