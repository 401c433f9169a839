package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PredictionItemTest {
  private static final ItemShape DIGIT = ItemShape.of(28, 28);
  private static final PicturePreparation DRAWING =
      PicturePreparation.of(PicturePreparation.Fit.DRAWING);
  private static final PicturePreparation PAD = PicturePreparation.of(PicturePreparation.Fit.PAD);
  private static final PicturePreparation STRETCH =
      PicturePreparation.of(PicturePreparation.Fit.STRETCH);

  @Test
  void keepsThePixelsOfAPictureOfTheRightSize() throws IOException {
    BufferedImage image = new BufferedImage(28, 28, BufferedImage.TYPE_BYTE_GRAY);
    byte[] item = new byte[784];
    item[400] = (byte) 200;
    item[30] = 17;
    image.getRaster().setDataElements(0, 0, 28, 28, item);

    PredictionItem made = auto(image, DIGIT);

    assertThat(made.item()).isEqualTo(item);
    assertThat(made.use()).isEqualTo(new PictureUse(28, 28, false, false, null, null));
  }

  @Test
  void invertsAndCentresDarkInkOnLightPaper() throws IOException {
    BufferedImage paper = drawn(300, 200, Color.WHITE, Color.DARK_GRAY, 20, 20);

    PredictionItem made = auto(paper, DIGIT);

    assertThat(made.use()).isEqualTo(new PictureUse(300, 200, true, true, null, null));
    double[] centre = centre(made.item(), 28);
    assertThat(centre[0]).isBetween(13.0, 15.0);
    assertThat(centre[1]).isBetween(13.0, 15.0);
    assertThat(rowsWithInk(made.item(), 28)).isBetween(18, 22);
    assertThat(made.item()[0]).isZero();
    assertThat(brightest(made.item())).isGreaterThan(200);
  }

  @Test
  void doesNotInvertLightInkOnDarkPaper() throws IOException {
    PredictionItem made = auto(drawn(280, 280, Color.BLACK, Color.WHITE, 150, 150), DIGIT);

    assertThat(made.use()).isEqualTo(new PictureUse(280, 280, false, true, null, null));
    assertThat(brightest(made.item())).isGreaterThan(200);
  }

  @Test
  void explicitOptionsOverrideDetection() throws IOException {
    BufferedImage paper = drawn(280, 280, Color.WHITE, Color.BLACK, 20, 20);

    PredictionItem made = PredictionItem.of(png(paper), DIGIT, DRAWING, Invert.NO, Fit.WHOLE);

    assertThat(made.use()).isEqualTo(new PictureUse(280, 280, false, false, null, null));
    assertThat(made.item()[783]).isEqualTo((byte) 255);
    assertThat(made.item()[5 * 28 + 2] & 0xFF).isLessThan(255);
  }

  @Test
  void scalesAPhotographWithoutChangingItsProportions() throws IOException {
    BufferedImage image = new BufferedImage(200, 100, BufferedImage.TYPE_INT_RGB);
    for (int x = 0; x < 200; x++) {
      for (int y = 0; y < 100; y++) {
        image.setRGB(x, y, new Color(x, 0, 200).getRGB());
      }
    }

    PredictionItem made = auto(image, ItemShape.of(10, 10, 3));

    assertThat(made.use()).isEqualTo(new PictureUse(200, 100, false, false, null, null));
    // In the fifth row, red increases from left to right and blue stays constant.
    assertThat(made.item()[5 * 30] & 0xFF).isLessThan(20);
    assertThat(made.item()[5 * 30 + 27] & 0xFF).isGreaterThan(180);
    assertThat(made.item()[5 * 30 + 2] & 0xFF).isEqualTo(200);
  }

  /** The checksums are those of the items that released versions made. */
  @ParameterizedTest
  @CsvSource({
    "300, 200, 250, 30, AUTO, AUTO, ca6d868f",
    "300, 200, 5, 240, AUTO, AUTO, ca6d868f",
    "300, 200, 230, 60, AUTO, AUTO, ca6d868f",
    "20, 50, 5, 240, AUTO, AUTO, f0cd464f",
    "28, 28, 250, 30, AUTO, AUTO, e8165d0d",
    "300, 200, 230, 60, NO, WHOLE, c6514c85",
    "300, 200, 250, 30, NO, INK, fbc49a13",
    "2500, 1800, 250, 30, AUTO, AUTO, c204cfad"
  })
  void drawingsGiveTheItemsOfReleasedVersions(
      int width, int height, int paper, int ink, Invert invert, Fit fit, String checksum) {
    CRC32 crc = new CRC32();

    crc.update(
        PredictionItem.of(png(ring(width, height, paper, ink)), DIGIT, DRAWING, invert, fit)
            .item());

    assertThat(Long.toHexString(crc.getValue())).isEqualTo(checksum);
  }

  /** Draws a ring and a line. Green is a little brighter than red and blue in colour pictures. */
  private static BufferedImage ring(int width, int height, int paper, int ink) {
    boolean colour = paper == 230;
    BufferedImage image =
        new BufferedImage(
            width, height, colour ? BufferedImage.TYPE_INT_RGB : BufferedImage.TYPE_BYTE_GRAY);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        double right = (x - 0.4 * width) / width;
        double down = (y - 0.45 * height) / height;
        boolean on =
            Math.abs(Math.hypot(right, down) - 0.22) < 0.04
                || (Math.abs(right - 0.2) < 0.03 && down > 0 && down < 0.4);
        int value = on ? ink : paper;
        if (colour) {
          image.setRGB(x, y, value << 16 | (on ? value + 20 : value) << 8 | value);
        } else {
          image.getRaster().setSample(x, y, 0, value);
        }
      }
    }
    return image;
  }

  @Test
  void picturesThatAreNotDrawingsAreNeitherInvertedNorCutOut() {
    BufferedImage paper = drawn(56, 28, Color.WHITE, Color.BLACK, 10, 5);

    PredictionItem padded = PredictionItem.of(png(paper), DIGIT, PAD, Invert.AUTO, Fit.AUTO);
    PredictionItem stretched = PredictionItem.of(png(paper), DIGIT, STRETCH, Invert.AUTO, Fit.AUTO);

    assertThat(padded.use()).isEqualTo(new PictureUse(56, 28, false, false, null, null));
    assertThat(padded.item()[0]).isEqualTo((byte) 255);
    assertThat(rowsWithInk(inverted(padded.item()), 28)).isBetween(5, 7);
    assertThat(rowsWithInk(inverted(stretched.item()), 28)).isBetween(10, 12);
  }

  @Test
  void optionsChangeTheWayOfTheTrainingData() {
    BufferedImage paper = drawn(56, 28, Color.WHITE, Color.BLACK, 10, 5);

    PredictionItem plain = PredictionItem.of(png(paper), DIGIT, PAD, Invert.NO, Fit.WHOLE);
    PredictionItem inverted = PredictionItem.of(png(paper), DIGIT, PAD, Invert.YES, Fit.WHOLE);
    PredictionItem ink = PredictionItem.of(png(paper), DIGIT, PAD, Invert.AUTO, Fit.INK);

    assertThat(inverted.item()).isEqualTo(inverted(plain.item()));
    assertThat(inverted.use().inverted()).isTrue();
    assertThat(ink)
        .usingRecursiveComparison()
        .isEqualTo(PredictionItem.of(png(paper), DIGIT, DRAWING, Invert.AUTO, Fit.INK));
  }

  private static byte[] inverted(byte[] item) {
    byte[] other = item.clone();
    for (int i = 0; i < other.length; i++) {
      other[i] = (byte) ~item[i];
    }
    return other;
  }

  @Test
  void convertsABlankPictureToABlankItem() throws IOException {
    BufferedImage blank = new BufferedImage(50, 50, BufferedImage.TYPE_BYTE_GRAY);

    assertThat(auto(blank, DIGIT).item()).containsOnly(0);
    assertThat(PredictionItem.of(png(blank), DIGIT, DRAWING, Invert.AUTO, Fit.INK).item())
        .containsOnly(0);
  }

  @Test
  void acceptsAPictureWithOneLongLine() throws IOException {
    BufferedImage line = drawn(1000, 10, Color.WHITE, Color.BLACK, 10, 3);

    assertThat(auto(line, DIGIT).item()).hasSize(784);
  }

  @Test
  void rejectsPicturesForItemsThatAreNotPictures() {
    BufferedImage blank = new BufferedImage(50, 50, BufferedImage.TYPE_BYTE_GRAY);

    for (ItemShape shape :
        new ItemShape[] {ItemShape.of(784), ItemShape.of(28, 28, 2), ItemShape.of(2, 2, 2, 2)}) {
      assertThatThrownBy(() -> auto(blank, shape))
          .isInstanceOf(InvalidPictureException.class)
          .hasMessageContaining(shape.toString());
    }
  }

  /** Draws an L of thick lines away from the middle. */
  private static BufferedImage drawn(
      int width, int height, Color paper, Color ink, int left, int top) {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(paper);
    pen.fillRect(0, 0, width, height);
    pen.setColor(ink);
    pen.setStroke(new BasicStroke(Math.max(1, height / 20)));
    pen.drawLine(left, top, left, top + height / 3);
    pen.drawLine(left, top + height / 3, left + width / 6, top + height / 3);
    return image;
  }

  private static PredictionItem auto(BufferedImage image, ItemShape shape) throws IOException {
    return PredictionItem.of(png(image), shape, DRAWING, Invert.AUTO, Fit.AUTO);
  }

  private static byte[] png(BufferedImage image) {
    return PictureArchiveBuilder.png(image);
  }

  private static double[] centre(byte[] item, int columns) {
    double sum = 0;
    double x = 0;
    double y = 0;
    for (int i = 0; i < item.length; i++) {
      int value = item[i] & 0xFF;
      int row = i / columns;
      int column = i % columns;
      sum += value;
      x += value * (column + 0.5);
      y += value * (row + 0.5);
    }
    return new double[] {x / sum, y / sum};
  }

  private static int rowsWithInk(byte[] item, int columns) {
    int rows = 0;
    for (int y = 0; y < item.length / columns; y++) {
      boolean ink = false;
      for (int x = 0; x < columns; x++) {
        ink |= (item[y * columns + x] & 0xFF) > 40;
      }
      rows += ink ? 1 : 0;
    }
    return rows;
  }

  private static int brightest(byte[] item) {
    int most = 0;
    for (byte value : item) {
      most = Math.max(most, value & 0xFF);
    }
    return most;
  }
}
