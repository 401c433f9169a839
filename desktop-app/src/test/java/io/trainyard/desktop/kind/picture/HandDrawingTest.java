package io.trainyard.desktop.kind.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.kind.picture.HandDrawing.Point;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class HandDrawingTest {
  @Test
  void drawsBlackStrokesOnWhite() throws IOException {
    HandDrawing drawing =
        HandDrawing.EMPTY.withNewStroke(new Point(0.5, 0.1)).withLineTo(new Point(0.5, 0.9));

    BufferedImage image = ImageIO.read(new ByteArrayInputStream(drawing.png()));

    assertThat(grey(image, 0.5, 0.5)).isZero();
    assertThat(grey(image, 0.5, 0.11)).isZero();
    assertThat(grey(image, 0.2, 0.5)).isEqualTo(255);
    assertThat(grey(image, 0.99, 0.99)).isEqualTo(255);
  }

  @Test
  void drawsASinglePoint() throws IOException {
    BufferedImage image =
        ImageIO.read(
            new ByteArrayInputStream(HandDrawing.EMPTY.withNewStroke(new Point(0.3, 0.3)).png()));

    assertThat(grey(image, 0.3, 0.3)).isZero();
  }

  @Test
  void undoesTheLastStroke() {
    HandDrawing one = HandDrawing.EMPTY.withNewStroke(new Point(0, 0)).withLineTo(new Point(1, 1));
    HandDrawing two = one.withNewStroke(new Point(0.5, 0.5));

    assertThat(two.withoutLastStroke()).isEqualTo(one);
    assertThat(one.withoutLastStroke()).isEqualTo(HandDrawing.EMPTY);
    assertThat(HandDrawing.EMPTY.withoutLastStroke().isEmpty()).isTrue();
    assertThat(two.strokes()).extracting(List::size).containsExactly(2, 1);
  }

  private static int grey(BufferedImage image, double x, double y) {
    return image
        .getRaster()
        .getSample((int) (x * image.getWidth()), (int) (y * image.getHeight()), 0);
  }
}
