package io.trainyard.desktop.kind.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javafx.scene.image.Image;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PicturePreviewTest {
  @BeforeAll
  static void start() throws Exception {
    WindowThread.start();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 40, 5, 5",
    "2, 40, 35, 5",
    "3, 40, 35, 15",
    "4, 40, 5, 15",
    "5, 20, 5, 5",
    "6, 20, 15, 5",
    "7, 20, 15, 35",
    "8, 20, 5, 35",
    "99, 40, 5, 5"
  })
  void aPhotoIsShownSmallAndUpright(int orientation, int width, int redX, int redY)
      throws IOException {
    Image image = PicturePreview.of(photo(orientation), 40).orElseThrow();

    assertThat(image.getWidth()).isEqualTo(width);
    assertThat(image.getPixelReader().getColor(redX, redY).getRed()).isGreaterThan(0.8);
  }

  @Test
  void aDamagedFileHasNoPreview() throws IOException {
    assertThat(PicturePreview.of("....ftypheic".getBytes(StandardCharsets.US_ASCII), 40)).isEmpty();
  }

  /** Black with a red upper left quarter. */
  private static byte[] photo(int orientation) throws IOException {
    BufferedImage image = new BufferedImage(80, 40, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 800; i++) {
      image.setRGB(i % 40, i / 40, 0xFF0000);
    }
    ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
    ImageIO.write(image, "jpeg", jpeg);
    ByteBuffer file =
        ByteBuffer.allocate(jpeg.size() + 36).putShort((short) 0xFFD8).putInt(0xFFE10022);
    file.put("Exif\0\0MM\0*".getBytes(StandardCharsets.US_ASCII)).putInt(8).putShort((short) 1);
    file.putInt(0x01120003).putInt(1).putInt(orientation << 16).putInt(0);
    return file.put(jpeg.toByteArray(), 2, jpeg.size() - 2).array();
  }
}
