package io.trainyard.system.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PicturesTest {
  private final Random random = new Random(1);

  private byte[] noise(int width, int height, String format) throws IOException {
    BufferedImage picture = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    picture.setRGB(0, 0, width, height, random.ints((long) width * height).toArray(), 0, width);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ImageIO.write(picture, format, file);
    return file.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(strings = {"png", "jpeg", "gif"})
  void aSmallPictureStaysAsItIs(String format) throws IOException {
    byte[] file = noise(28, 28, format);

    assertThat(Pictures.fitted(file)).containsSame(file);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 5_000})
  void aPictureWithTooManyBytesOrPixelsIsScaledDown(int width) throws IOException {
    int height = width == 1_000 ? 600 : 9;
    byte[] file = noise(width, height, "png");

    byte[] fitted = Pictures.fitted(file).orElseThrow();

    assertThat(Pictures.fits(file)).isFalse();
    assertThat(Pictures.fits(fitted)).isTrue();
    BufferedImage picture = ImageIO.read(new ByteArrayInputStream(fitted));
    assertThat(picture.getHeight()).isCloseTo(picture.getWidth() * height / width, within(1));
  }

  @Test
  void otherFormatsAndHugeHeadersAreRefused() throws IOException {
    byte[] huge = noise(1, 1, "png");
    ByteBuffer.wrap(huge).putInt(16, 40_000).putInt(20, 40_000);

    assertThat(Pictures.fitted(huge)).isEmpty();
    assertThat(Pictures.fitted(noise(2, 2, "bmp"))).isEmpty();
    assertThat(Pictures.fitted("<svg/>".getBytes(UTF_8))).isEmpty();
    assertThat(Pictures.fitted(new byte[0])).isEmpty();
  }

  @Test
  void theCanvasOfAGifCounts() throws IOException {
    byte[] file = noise(1, 1, "gif");
    file[7] = 0x7f;

    assertThat(Pictures.fits(file)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"png", "jpeg", "gif"})
  void aDamagedFileIsRefusedOrFits(String format) throws IOException {
    byte[] intact = noise(8, 8, format);
    for (int i = 0; i < 100; i++) {
      byte[] damaged = Arrays.copyOf(intact, random.nextInt(1, intact.length));
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(4));

      assertThat(Pictures.fitted(damaged).stream()).allMatch(Pictures::fits);
    }
  }
}
