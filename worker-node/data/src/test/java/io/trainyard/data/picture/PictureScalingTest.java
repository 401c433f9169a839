package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.picture.file.RgbPixels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PictureScalingTest {
  @Test
  void averagesTheAreaOfEachNewPixel() {
    RgbPixels scaled =
        PictureScaling.resize(new PictureSize(1, 2), grey(2, 4, 0, 100, 10, 30, 200, 100, 50, 70));

    assertThat(scaled.grey()).containsExactly(100, 40);
  }

  @Test
  void weightsPartlyCoveredPixels() {
    RgbPixels scaled = PictureScaling.resize(new PictureSize(1, 2), grey(1, 3, 0, 90, 30));

    assertThat(scaled.grey()).containsExactly(30, 50);
  }

  @Test
  void interpolatesBetweenPixels() {
    RgbPixels scaled = PictureScaling.resize(new PictureSize(1, 4), grey(1, 2, 0, 100));

    assertThat(scaled.grey()).containsExactly(0, 25, 75, 100);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 7, 5", "3, 3, 64, 2", "99, 7, 10, 10", "64, 64, 63, 65"})
  void keepsAUniformPictureUniform(int rows, int columns, int toRows, int toColumns) {
    int[] values = new int[rows * columns];
    java.util.Arrays.fill(values, 93);

    RgbPixels scaled =
        PictureScaling.resize(new PictureSize(toRows, toColumns), grey(rows, columns, values));

    assertThat(scaled.grey()).hasSize(toRows * toColumns).containsOnly(93);
  }

  private static RgbPixels grey(int rows, int columns, int... values) {
    byte[] rgb = new byte[values.length * RgbPixels.CHANNELS];
    for (int i = 0; i < rgb.length; i++) {
      rgb[i] = (byte) values[i / RgbPixels.CHANNELS];
    }
    return new RgbPixels(rows, columns, rgb);
  }
}
