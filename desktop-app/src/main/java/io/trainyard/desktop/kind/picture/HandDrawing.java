package io.trainyard.desktop.kind.picture;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;

/**
 * A drawing made with the mouse: strokes of points, relative to the size of the canvas. Immutable.
 */
public record HandDrawing(List<List<Point>> strokes) {
  public static final HandDrawing EMPTY = new HandDrawing(List.of());

  /** The width of the pen as a fraction of the canvas. It is similar to the strokes in MNIST. */
  static final double PEN_WIDTH = 0.085;

  private static final int SIDE = 280;

  public HandDrawing {
    strokes = strokes.stream().map(List::copyOf).toList();
  }

  /** A point between (0, 0) in the upper left corner and (1, 1) in the lower right. */
  public record Point(double x, double y) {}

  boolean isEmpty() {
    return strokes.isEmpty();
  }

  public HandDrawing withNewStroke(Point at) {
    List<List<Point>> more = new ArrayList<>(strokes);
    more.add(List.of(at));
    return new HandDrawing(more);
  }

  /** Extends the last stroke, or starts the first one. */
  public HandDrawing withLineTo(Point to) {
    if (strokes.isEmpty()) {
      return withNewStroke(to);
    }
    List<List<Point>> more = new ArrayList<>(strokes);
    List<Point> last = new ArrayList<>(more.getLast());
    last.add(to);
    more.set(more.size() - 1, last);
    return new HandDrawing(more);
  }

  HandDrawing withoutLastStroke() {
    return strokes.isEmpty() ? this : new HandDrawing(strokes.subList(0, strokes.size() - 1));
  }

  /** The drawing as a PNG file, black on white. */
  public byte[] png() {
    BufferedImage sheet = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
    Graphics2D pen = sheet.createGraphics();
    pen.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    pen.setColor(Color.WHITE);
    pen.fillRect(0, 0, SIDE, SIDE);
    pen.setColor(Color.BLACK);
    float width = (float) (PEN_WIDTH * SIDE);
    pen.setStroke(new BasicStroke(width, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
    strokes.forEach(line -> pen.draw(path(line)));
    pen.dispose();
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    try {
      ImageIO.write(sheet, "png", png);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return png.toByteArray();
  }

  private static Path2D path(List<Point> line) {
    Path2D path = new Path2D.Double();
    path.moveTo(line.get(0).x() * SIDE, line.get(0).y() * SIDE);
    for (Point point : line) {
      path.lineTo(point.x() * SIDE, point.y() * SIDE);
    }
    return path;
  }
}
