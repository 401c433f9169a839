package io.trainyard.data.extension.sound.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ImportNote;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SoundFileTest {
  @ParameterizedTest
  @ValueSource(ints = {8000, 11_025, 16_000, 22_050, 44_100, 44_101, 48_000, 192_000})
  void keepsAToneAndItsLengthAtAnyRate(int rate) throws Exception {
    float[] decoded = Tones.decode(Tones.wav(Tones.of(3000, 1, rate), rate).array());

    assertThat(decoded).hasSize(16_000);
    assertThat(Tones.error(decoded, 3000)).isLessThan(0.001);
  }

  @Test
  void dropsTonesThatTheNewRateCannotHold() throws Exception {
    float[] decoded = Tones.decode(Tones.wav(Tones.of(9000, 1, 44_100), 44_100).array());

    assertThat(Tones.error(decoded, 0)).isLessThan(0.001);
  }

  @ParameterizedTest
  @CsvSource({"flac, 0.001", "mp3, 0.04", "ogg, 0.04"})
  void decodesCompressedFilesBehindATag(String ending, double error) throws Exception {
    byte[] file = Tones.fixture(ending);
    ByteBuffer tagged = ByteBuffer.allocate(140 + file.length);
    tagged.put("ID3\4\0\0\0\0\1\2".getBytes(ISO_8859_1)).put(140, file);

    assertThat(Tones.error(Tones.decode(file), 440)).isLessThan(error);
    assertThat(Tones.decode(tagged.array())).isEqualTo(Tones.decode(file));
    assertThat(isComplete(file)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "-1, true", "2147479552, true", "2000000000, false"})
  void readsTheSamplesWhateverTheHeaderStates(int size, boolean complete) throws Exception {
    byte[] file = Tones.wav(Tones.of(440, 1), 16_000).putInt(40, size).array();

    assertThat(Tones.decode(file)).isEqualTo(Tones.of(440, 1));
    assertThat(isComplete(file)).isEqualTo(complete);
  }

  @Test
  void readsATruncatedFileAsFarAsItGoes() throws Exception {
    byte[] file = Tones.fixture("flac");
    byte[] start = Arrays.copyOf(file, file.length * 2 / 3);

    assertThat(Tones.decode(start)).hasSizeBetween(3000, 7000);
    assertThat(isComplete(start)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.NEGATIVE_INFINITY, 20_000})
  void refusesSamplesThatAreNone(float sample) {
    byte[] file = Tones.wav(Tones.of(440, 1), 16_000).putFloat(4044, sample).array();

    assertThatThrownBy(() -> Tones.decode(file)).hasMessage(ImportNote.FAULT_SAMPLES.sentence());
  }

  @Test
  void refusesMoreThanAnHour() {
    // Bytes at the rate of items, so that nothing is resampled.
    ByteBuffer file = ByteBuffer.allocate(44 + 3601 * 16_000);
    file.put(Tones.wav(new float[0], 16_000).put(20, (byte) 1).put(34, (byte) 8).array());

    assertThatThrownBy(() -> isComplete(file.array())).hasMessageContaining("60 minutes");
  }

  @Test
  void namesTheConverterOnlyWhereItWouldHelp() {
    assertThatThrownBy(() -> Tones.decode("\0\0\0\30ftypM4A ".getBytes(ISO_8859_1)))
        .hasMessageContaining("needs FFmpeg");
    byte[] adpcm = Tones.wav(new float[8000], 8000).putShort(20, (short) 2).array();
    assertThatThrownBy(() -> Tones.decode(adpcm)).hasMessageContaining("needs FFmpeg");
    assertThatThrownBy(() -> Tones.decode("#EXTM3U\nother.mp3".getBytes(ISO_8859_1)))
        .hasMessage(ImportNote.FAULT_NO_SOUND.sentence());
    assertThatThrownBy(() -> Tones.decode("RIFF\0\0\0\0WAVEfm".getBytes(ISO_8859_1)))
        .hasMessage(ImportNote.FAULT_UNDECODABLE.sentence());
  }

  @ParameterizedTest
  @ValueSource(strings = {"wav", "flac", "mp3", "ogg"})
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void anyDamageGivesSamplesInRangeOrASentence(String ending) throws IOException {
    byte[] whole =
        ending.equals("wav")
            ? Tones.wav(Tones.of(440, 0.1), 16_000).array()
            : Tones.fixture(ending);
    int seeds = Integer.getInteger("sound.seeds", 150);
    int refused = 0;
    for (int seed = 0; seed < seeds; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      byte[] file =
          Arrays.copyOf(whole, seed % 3 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
      for (int changes = random.nextInt(8); changes > 0; changes--) {
        int reach = random.nextBoolean() ? Math.min(100, file.length) : file.length;
        file[random.nextInt(reach)] = (byte) random.nextInt();
      }
      if (ending.equals("ogg")) {
        mendChecksums(file);
      }
      String name = "seed " + seed;
      try {
        SoundFile.read(
            () -> new ByteArrayInputStream(file),
            1000,
            piece -> assertThat(inRange(piece)).as(name).isTrue(),
            "");
      } catch (UnreadableSoundException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(1, seeds - 1);
  }

  /** Ogg's checksums would keep all damage from the decoder. */
  private static void mendChecksums(byte[] file) {
    String text = new String(file, ISO_8859_1);
    for (int page = text.indexOf("OggS"); page >= 0 && page + 26 < file.length; ) {
      int next = text.indexOf("OggS", page + 1);
      ByteBuffer header = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).putInt(page + 22, 0);
      int sum = 0;
      for (int i = page; i < (next < 0 ? file.length : next); i++) {
        sum ^= file[i] << 24;
        for (int bit = 0; bit < 8; bit++) {
          sum = sum < 0 ? (sum << 1) ^ 0x04C11DB7 : sum << 1;
        }
      }
      header.putInt(page + 22, sum);
      page = next;
    }
  }

  private static boolean inRange(float[] piece) {
    return IntStream.range(0, piece.length).allMatch(i -> Math.abs(piece[i]) <= 1);
  }

  private static boolean isComplete(byte[] file) throws IOException, UnreadableSoundException {
    return SoundFile.read(() -> new ByteArrayInputStream(file), 1000, piece -> {}, "");
  }
}
