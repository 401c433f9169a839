package io.trainyard.desktop.kind.picture;

import io.trainyard.desktop.kind.picture.HandDrawing.Point;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/** A square canvas that shows a drawing or an image. */
public final class DrawingPad extends Region {
  private static final double MIN_SIZE = 160;

  private final Canvas canvas = new Canvas();

  /** The frame surrounds only the canvas, because strokes beside it draw nothing. */
  private final Region frame = new Region();

  private final ActiveTheme activeTheme;

  private final boolean drawable;
  private final String hint;
  private final Consumer<HandDrawing> onChange;
  private final Runnable onChoose;
  private final ChangeListener<Theme> redraw = (theme, before, next) -> draw();
  private HandDrawing drawing = HandDrawing.EMPTY;
  private @Nullable Image picture;

  /**
   * Lets the user draw, or else choose a file with a click. The empty canvas shows the hint. {@code
   * onChange} is called after each change by the user, including clearing.
   */
  DrawingPad(
      ActiveTheme activeTheme,
      boolean drawable,
      String hint,
      Consumer<HandDrawing> onChange,
      Runnable onChoose) {
    this.activeTheme = activeTheme;
    this.drawable = drawable;
    this.hint = hint;
    this.onChange = onChange;
    this.onChoose = onChoose;
    setAccessibleText(hint);
    setCursor(drawable ? Cursor.CROSSHAIR : Cursor.HAND);
    getStyleClass().add("drawing-pad");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);

    setFocusTraversable(true);
    setMinSize(MIN_SIZE, MIN_SIZE);
    canvas.setManaged(false);
    frame.setManaged(false);
    frame.getStyleClass().add("frame");
    getChildren().addAll(frame, canvas);
    canvas.setOnMousePressed(this::pressed);
    canvas.setOnMouseDragged(this::dragged);
    canvas.setOnMouseClicked(event -> choose());
    setOnKeyPressed(this::keyPressed);
    // The theme outlives the pad, which is replaced with the model.
    activeTheme.theme().addListener(new WeakChangeListener<>(redraw));
  }

  private void choose() {
    if (!drawable) {
      onChoose.run();
    }
  }

  /** Replaces the drawing with an image. Does not call the listener. */
  void showPicture(@Nullable Image image) {
    picture = image;
    drawing = HandDrawing.EMPTY;
    draw();
  }

  void clear() {
    setDrawing(HandDrawing.EMPTY);
  }

  void undo() {
    setDrawing(drawing.withoutLastStroke());
  }

  /** Replaces the drawing and calls the listener. */
  public void setDrawing(HandDrawing next) {
    picture = null;
    drawing = next;
    draw();
    onChange.accept(drawing);
  }

  private void pressed(MouseEvent event) {
    requestFocus();
    if (drawable) {
      setDrawing(drawing.withNewStroke(point(event)));
    }
  }

  private void dragged(MouseEvent event) {
    if (drawable) {
      setDrawing(drawing.withLineTo(point(event)));
    }
  }

  private void keyPressed(KeyEvent event) {
    if (event.getCode() == KeyCode.Z && event.isShortcutDown()) {
      undo();
      event.consume();
    } else if (event.getCode() == KeyCode.ENTER) {
      choose();
    } else if (event.getCode() == KeyCode.DELETE || event.getCode() == KeyCode.BACK_SPACE) {
      clear();
      event.consume();
    }
  }

  private Point point(MouseEvent event) {
    return new Point(
        clamp(event.getX() / canvas.getWidth()), clamp(event.getY() / canvas.getHeight()));
  }

  private static double clamp(double of) {
    return Math.max(0, Math.min(1, of));
  }

  @Override
  protected void layoutChildren() {
    double side = Math.floor(Math.min(getWidth(), getHeight())) - 2;
    if (side > 0 && side != canvas.getWidth()) {
      canvas.setWidth(side);
      canvas.setHeight(side);
    }
    canvas.relocate(Math.floor((getWidth() - side) / 2), Math.floor((getHeight() - side) / 2));
    frame.resizeRelocate(canvas.getLayoutX() - 1, canvas.getLayoutY() - 1, side + 2, side + 2);
    draw();
  }

  private void draw() {
    GraphicsContext pen = canvas.getGraphicsContext2D();
    double side = canvas.getWidth();
    pen.clearRect(0, 0, side, side);
    if (picture != null && !picture.isError()) {
      double scale = Math.min(side / picture.getWidth(), side / picture.getHeight());
      double width = picture.getWidth() * scale;
      double height = picture.getHeight() * scale;
      pen.drawImage(picture, (side - width) / 2, (side - height) / 2, width, height);
    } else if (drawing.isEmpty()) {
      drawHint(pen, side);
    } else {
      drawStrokes(pen, side);
    }
  }

  private void drawHint(GraphicsContext pen, double side) {
    pen.setFill(activeTheme.palette().colour("muted"));
    pen.setFont(Font.font("Inter", 12));
    pen.setTextAlign(TextAlignment.CENTER);
    pen.setTextBaseline(VPos.CENTER);
    pen.fillText(hint, side / 2, side / 2, side - 24);
  }

  private void drawStrokes(GraphicsContext pen, double side) {
    pen.setStroke(activeTheme.palette().colour("text"));
    pen.setLineWidth(HandDrawing.PEN_WIDTH * side);
    pen.setLineCap(StrokeLineCap.ROUND);
    pen.setLineJoin(StrokeLineJoin.ROUND);
    for (List<Point> line : drawing.strokes()) {
      pen.beginPath();
      pen.moveTo(line.get(0).x() * side, line.get(0).y() * side);
      line.forEach(point -> pen.lineTo(point.x() * side, point.y() * side));
      pen.stroke();
    }
  }
}
