package io.trainyard.data.extension.sound.file;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.SoundPreparation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;

/** Sine tones of half the full scale, and their files. */
public final class Tones {
  private Tones() {}

  public static float[] of(double hertz, double seconds) {
    return of(hertz, seconds, SoundPreparation.RATE);
  }

  static float[] of(double hertz, double seconds, int rate) {
    float[] samples = new float[(int) Math.round(seconds * rate)];
    for (int i = 0; i < samples.length; i++) {
      samples[i] = (float) (0.5 * Math.sin(2 * Math.PI * hertz * i / rate));
    }
    return samples;
  }

  /** A WAV file of floats. The size of its samples stands at byte 40. */
  static ByteBuffer wav(float[] samples, int rate) {
    ByteBuffer file = ByteBuffer.allocate(44 + 4 * samples.length).order(ByteOrder.LITTLE_ENDIAN);
    file.put("RIFF\0\0\0\0WAVEfmt ".getBytes(US_ASCII)).putInt(16).putShort((short) 3);
    file.putShort((short) 1).putInt(rate).putInt(4 * rate).putShort((short) 4).putShort((short) 32);
    file.put("data".getBytes(US_ASCII)).putInt(4 * samples.length).asFloatBuffer().put(samples);
    return file;
  }

  /** Half a second of 440 Hz in stereo at 22,050 Hz, as FFmpeg has written it. */
  static byte[] fixture(String ending) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(Tones.class.getResourceAsStream("tone." + ending))) {
      return in.readAllBytes();
    }
  }

  /** Decodes without a converter. */
  static float[] decode(byte[] file) throws IOException, UnreadableSoundException {
    return decode(file, "");
  }

  static float[] decode(byte[] file, String searchPath)
      throws IOException, UnreadableSoundException {
    FloatBuffer all = FloatBuffer.allocate(2 * SoundPreparation.RATE);
    SoundFile.read(() -> new ByteArrayInputStream(file), 1000, all::put, searchPath);
    return Arrays.copyOf(all.array(), all.position());
  }

  /** The largest difference from a tone between 0.1 and 0.4 s. */
  static double error(float[] decoded, double hertz) {
    float[] tone = of(hertz, 0.4);
    double error = 0;
    for (int i = SoundPreparation.MIN_SAMPLES; i < tone.length; i++) {
      error = Math.max(error, Math.abs(decoded[i] - tone[i]));
    }
    return error;
  }

  /** AssertJ's own comparison with a tolerance takes seconds for so many samples. */
  static void assertClose(float[] actual, float[] expected, float tolerance) {
    assertThat(actual).hasSameSizeAs(expected);
    assertThat(
            IntStream.range(0, actual.length)
                .mapToDouble(i -> Math.abs(actual[i] - expected[i]))
                .max()
                .orElseThrow())
        .isLessThanOrEqualTo(tolerance);
  }
}
