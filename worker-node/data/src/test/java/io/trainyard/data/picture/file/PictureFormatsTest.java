package io.trainyard.data.picture.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.picture.file.PictureDecoder.HeaderCheck;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PictureFormatsTest {
  /** The colours of the four quarters of each sample. */
  private static final int[][] QUARTERS = {
    {220, 30, 40}, {240, 200, 20}, {20, 60, 200}, {10, 160, 60}
  };

  private static final int[][] ON_WHITE = {
    {220, 30, 40}, {240, 200, 20}, {255, 255, 255}, {132, 207, 157}
  };

  /** Files that Java cannot write, made with Pillow: a name and the file in base64. */
  static Stream<Arguments> samples() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            PictureFormatsTest.class.getResourceAsStream("sample-pictures.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split("\\|"))
          .map(parts -> Arguments.of(parts[0], Base64.getDecoder().decode(parts[1])));
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("samples")
  void readsTheColoursOfAllFormats(String name, byte[] file) throws Exception {
    assertQuarters(file, name.contains("transparency") ? ON_WHITE : QUARTERS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"png", "gif", "bmp", "tiff"})
  void readsFilesOfOtherPrograms(String format) throws Exception {
    BufferedImage image = new BufferedImage(16, 12, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 192; i++) {
      int[] colour = QUARTERS[i / 96 * 2 + i % 16 / 8];
      image.setRGB(i % 16, i / 16, colour[0] << 16 | colour[1] << 8 | colour[2]);
    }

    assertQuarters(PictureArchiveBuilder.encoded(format, image), QUARTERS);
  }

  private static void assertQuarters(byte[] file, int[][] colours) throws Exception {
    RgbPixels pixels =
        PictureDecoder.decode(
                file, PicturePreparation.of(Fit.PAD), HeaderCheck.NONE, whole -> whole)
            .pixels();

    assertThat(pixels.columns()).isEqualTo(16);
    assertThat(pixels.rows()).isEqualTo(12);
    for (int i = 0; i < 12; i++) {
      assertThat(pixels.value(3 + i / 6 * 6, 4 + i / 3 % 2 * 8, i % 3))
          .isCloseTo(colours[i / 3][i % 3], Offset.offset(3));
    }
  }

  @Test
  void namesTruncatedJpegs() throws Exception {
    BufferedImage noise = new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB);
    Random random = new Random(1);
    noise.setRGB(0, 0, 64, 64, random.ints(4096).toArray(), 0, 64);
    byte[] jpeg = PictureArchiveBuilder.jpeg(noise);

    for (int bytes : new int[] {jpeg.length / 2, jpeg.length - 20}) {
      assertRejected(Arrays.copyOf(jpeg, bytes), "is cut off or damaged");
    }
    // Some cameras omit the end marker, which takes two bytes.
    assertThat(
            PictureDecoder.decode(
                    Arrays.copyOf(jpeg, jpeg.length - 2),
                    PicturePreparation.of(Fit.PAD),
                    HeaderCheck.NONE,
                    whole -> whole)
                .width())
        .isEqualTo(64);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "....ftypheic | is damaged or in a variant that cannot be decoded",
        "....ftypisom | is a video: save single pictures of it as JPEG",
        "Rar!.... | is a RAR archive: unpack it, and add the folder or a zip archive of it",
        "%PDF-1.4 | is a PDF: open it in an image editor and export it as JPEG or PNG",
        "<!DOCTYPE html> | is a web page: download the file again",
        "<?xml?><svg> | is an SVG drawing: open it in an image editor and export it as JPEG or PNG",
        "hello | is not a PNG, JPEG, HEIC, AVIF, WebP, GIF, BMP or TIFF picture"
      })
  void saysWhatAFileIsInstead(String start, String words) {
    assertRejected(start.getBytes(StandardCharsets.ISO_8859_1), words);
  }

  private static void assertRejected(byte[] file, String words) {
    assertThatThrownBy(() ->
            PictureDecoder.decode(
                file, PicturePreparation.of(Fit.PAD), HeaderCheck.NONE, whole -> whole))
        .isInstanceOf(UnreadablePictureException.class)
        .hasMessage(words);
  }
}
