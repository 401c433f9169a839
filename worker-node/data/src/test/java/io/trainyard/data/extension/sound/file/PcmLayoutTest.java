package io.trainyard.data.extension.sound.file;

import static io.trainyard.contract.dataset.SoundPreparation.RATE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PcmLayoutTest {
  enum Place {
    HIGH,
    LOW,
    LOW_BELOW_ZEROS,
    LOW_BELOW_NOISE,
    LOW_FROM_16_BITS
  }

  /** A container of 0 stands for a plain header; align and byte rate are those of one sample. */
  @ParameterizedTest
  @CsvSource({
    "24, 4, LOW, 0, 4, 4",
    "24, 4, LOW_BELOW_ZEROS, 0, 4, 4",
    "24, 4, LOW_BELOW_NOISE, 0, 4, 4",
    "24, 4, LOW_FROM_16_BITS, 0, 4, 4",
    "24, 4, HIGH, 0, 4, 4",
    "24, 4, HIGH, 32, 4, 4",
    "24, 4, LOW, 32, 4, 4",
    "20, 3, HIGH, 0, 3, 3",
    "20, 3, LOW, 0, 3, 3",
    "20, 3, HIGH, 24, 3, 3",
    "20, 4, HIGH, 0, 4, 4",
    "20, 4, LOW, 0, 4, 4",
    "12, 2, HIGH, 0, 2, 2",
    "12, 2, LOW, 0, 2, 2",
    "16, 4, HIGH, 0, 4, 4",
    "24, 4, LOW, 0, 3, 4",
    "24, 3, HIGH, 0, 4, 3",
    "24, 3, HIGH, 0, 4, 4",
    "16, 2, HIGH, 0, 4, 4",
    "16, 2, HIGH, 0, 1, 2",
    "16, 2, HIGH, 0, 0, 0"
  })
  void randomTonesAfterAQuietStartKeepTheirSamples(
      int bits, int width, Place place, int container, int align, int byteRate) throws Exception {
    Random random = new Random(24);
    for (int round = 0; round < 4; round++) {
      int channels = 1 + random.nextInt(2);
      float[] tone = Tones.of(100 + random.nextInt(900), 0.5);
      float loudness = 0.1f + 1.8f * random.nextFloat();
      int quiet = random.nextInt(6000);
      ByteBuffer file = header(bits, container, channels, align, byteRate);
      file.put("data".getBytes(US_ASCII)).putInt(tone.length * channels * width);
      for (int i = 0; i < tone.length; i++) {
        tone[i] *= i < quiet ? 0.001f : loudness;
        int stored = stored((int) (tone[i] * (1 << (bits - 1))), bits, width, place, random);
        for (int at = 0; at < channels * width; at++) {
          file.put((byte) (stored >> (8 * (at % width))));
        }
      }
      byte[] written = new byte[file.flip().limit()];
      file.get(written);

      Tones.assertClose(Tones.decode(written), tone, 0.001f);
    }
  }

  private static int stored(int value, int bits, int width, Place place, Random random) {
    int own = value & ((1 << bits) - 1);
    return switch (place) {
      case HIGH -> value << (8 * width - bits);
      case LOW -> value;
      case LOW_BELOW_ZEROS -> own;
      case LOW_BELOW_NOISE -> own | (random.nextInt() << bits);
      case LOW_FROM_16_BITS -> value & ~0xFF;
    };
  }

  private static ByteBuffer header(int bits, int container, int channels, int align, int byteRate) {
    boolean plain = container == 0;
    ByteBuffer file = ByteBuffer.allocate(70_000).order(ByteOrder.LITTLE_ENDIAN);
    file.put("RIFF\0\0\0\0WAVEfmt ".getBytes(US_ASCII)).putInt(plain ? 16 : 40);
    file.putShort((short) (plain ? 1 : 0xFFFE)).putShort((short) channels).putInt(RATE);
    file.putInt(RATE * channels * byteRate).putShort((short) (channels * align));
    file.putShort((short) (plain ? bits : container));
    return plain
        ? file
        : file.putShort((short) 22).putShort((short) bits).putInt(0).putLong(1).putLong(0);
  }
}
