package io.trainyard.data.picture.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.picture.file.PictureDecoder.HeaderCheck;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PictureDecoderTest {

  @ParameterizedTest
  @ValueSource(
      ints = {
        BufferedImage.TYPE_BYTE_GRAY,
        BufferedImage.TYPE_INT_RGB,
        BufferedImage.TYPE_INT_ARGB,
        BufferedImage.TYPE_USHORT_GRAY
      })
  void keepsGreyValuesInAllPixelFormats(int type) throws Exception {
    BufferedImage image = new BufferedImage(4, 2, type);
    for (int i = 0; i < 8; i++) {
      int grey = 30 * i;
      if (image.getRaster().getNumBands() == 1) {
        int scaled = type == BufferedImage.TYPE_USHORT_GRAY ? grey * 257 : grey;
        image.getRaster().setSample(i % 4, i / 4, 0, scaled);
      } else {
        image.setRGB(i % 4, i / 4, 0xFF << 24 | grey << 16 | grey << 8 | grey);
      }
    }

    DecodedPicture picture = decode(encoded(image, "png"));

    assertThat(grey(picture).values()).containsExactly(0, 30, 60, 90, 120, 150, 180, 210);
  }

  @Test
  void readsJpegs() throws Exception {
    BufferedImage image = new BufferedImage(16, 16, BufferedImage.TYPE_INT_RGB);
    image.createGraphics().fillRect(0, 0, 16, 16);

    DecodedPicture picture = decode(encoded(image, "jpeg"));

    assertThat(grey(picture).values()).hasSize(256).containsOnly(255f);
  }

  @Test
  void choosesABackgroundThatContrastsWithTheDrawing() throws Exception {
    BufferedImage dark = new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB);
    dark.setRGB(4, 4, 0xFF000000);
    BufferedImage light = new BufferedImage(8, 8, BufferedImage.TYPE_INT_ARGB);
    light.setRGB(4, 4, 0xFFFFFFFF);

    assertThat(grey(decode(encoded(dark, "png"))).at(0, 0)).isEqualTo(255);
    assertThat(grey(decode(encoded(light, "png"))).at(0, 0)).isEqualTo(0);
    assertThat(grey(decode(encoded(light, "png"))).at(4, 4)).isEqualTo(255);
  }

  @Test
  void readsLargePicturesWithFewerPixels() throws Exception {
    BufferedImage image = new BufferedImage(4_000, 3_000, BufferedImage.TYPE_BYTE_GRAY);

    DecodedPicture picture = decode(encoded(image, "png"));

    assertThat(picture.width()).isEqualTo(4_000);
    assertThat(picture.height()).isEqualTo(3_000);
    assertThat(picture.pixels().columns()).isBetween(1_000, 1_400);
  }

  @Test
  void rejectsFilesThatAreNotPictures() {
    assertRejected("plain text".getBytes(StandardCharsets.US_ASCII), "is not a PNG, JPEG");
    assertRejected(new byte[0], "is empty");
    assertRejected(new byte[] {(byte) 0xFF, (byte) 0xD8, (byte) 0xFF, 0, 1, 2}, "is damaged");
  }

  @Test
  void rejectsInvalidSizesBeforeDecoding() throws Exception {
    byte[] png = encoded(new BufferedImage(8, 8, BufferedImage.TYPE_BYTE_GRAY), "png");

    assertRejected(resized(png, 50_000, 50_000), "50000 x 50000 pixels");
    assertRejected(resized(png, -1, 1), "pixels, but 1 to");
    assertRejected(resized(png, 0, 8), "0 x 8 pixels");
  }

  @Test
  void rejectsChunksLongerThanTheFile() throws Exception {
    byte[] png = encoded(new BufferedImage(8, 8, BufferedImage.TYPE_BYTE_GRAY), "png");
    ByteBuffer.wrap(png).putInt(33, Integer.MAX_VALUE);

    assertRejected(png, "at byte 33 is longer than the file");
  }

  @Test
  void rejectsDamagedPixels() throws Exception {
    byte[] png = encoded(new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB), "png");
    for (int i = 45; i < png.length - 12; i++) {
      png[i] = (byte) (png[i] ^ 0x55);
    }

    assertRejected(png, "is damaged");
  }

  /** The picture is a row of red, green and blue above a row of black; the camera was turned. */
  @ParameterizedTest
  @CsvSource({
    "1, RGB KKK", "2, BGR KKK", "3, KKK BGR", "4, KKK RGB",
    "5, RK GK BK", "6, KR KG KB", "7, KB KG KR", "8, BK GK RK"
  })
  void turnsPicturesUpright(int orientation, String expected) throws Exception {
    BufferedImage image = new BufferedImage(48, 32, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 3; i++) {
      for (int at = 0; at < 256; at++) {
        image.setRGB(16 * i + at % 16, at / 16, 0xFF0000 >> (8 * i));
      }
    }
    byte[] jpeg = PictureArchiveBuilder.withOrientation(encoded(image, "jpeg"), orientation);

    DecodedPicture turned = decode(jpeg);
    DecodedPicture stored =
        PictureDecoder.decode(
            jpeg, PicturePreparation.of(Fit.STRETCH), HeaderCheck.NONE, whole -> whole);

    assertThat(colours(turned.pixels())).isEqualTo(expected);
    assertThat(turned.width()).isEqualTo(turned.pixels().columns());
    assertThat(colours(stored.pixels())).isEqualTo("RGB KKK");
  }

  /** The colour in the middle of each square of 16 pixels. */
  private static String colours(RgbPixels picture) {
    StringBuilder rows = new StringBuilder();
    for (int row = 8; row < picture.rows(); row += 16) {
      for (int column = 8; column < picture.columns(); column += 16) {
        char colour = 'K';
        for (int channel = 0; channel < 3; channel++) {
          colour = picture.value(row, column, channel) > 200 ? "RGB".charAt(channel) : colour;
        }
        rows.append(colour);
      }
      rows.append(' ');
    }
    return rows.toString().strip();
  }

  private static DecodedPicture decode(byte[] file) throws UnreadablePictureException {
    return PictureDecoder.decode(
        file, PicturePreparation.of(Fit.DRAWING), HeaderCheck.NONE, whole -> whole);
  }

  private static ChannelPixels grey(DecodedPicture picture) {
    return ChannelPixels.grey(picture.pixels());
  }

  private static void assertRejected(byte[] file, String words) {
    assertThatThrownBy(() -> decode(file))
        .isInstanceOf(UnreadablePictureException.class)
        .hasMessageContaining(words);
  }

  private static byte[] resized(byte[] png, int width, int height) {
    byte[] changed = png.clone();
    ByteBuffer bytes = ByteBuffer.wrap(changed);
    bytes.putInt(16, width).putInt(20, height);
    CRC32 sum = new CRC32();
    sum.update(changed, 12, 17);
    bytes.putInt(29, (int) sum.getValue());
    return changed;
  }

  static byte[] encoded(BufferedImage image, String format) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(ImageIO.write(image, format, out)).isTrue();
    return out.toByteArray();
  }
}
