package io.trainyard.data.extension.sound;

import static io.trainyard.contract.dataset.SoundPreparation.MAX_SAMPLES;
import static io.trainyard.contract.dataset.SoundPreparation.MIN_SAMPLES;
import static io.trainyard.contract.dataset.SoundPreparation.RATE;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.extension.sound.file.UnreadableSoundException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The lengths and levels of clips, which training and predictions share. */
final class ClipWindows {
  /** This is 70 dB below full scale: louder than 16-bit dither, but quieter than a room. */
  static final float SILENT = 3e-4f;

  private static final int MIN_MILLISECONDS = 50;
  private static final double USUAL_SHARE = 0.9;

  private ClipWindows() {}

  /**
   * Returns the samples of an item: enough for all clips except the longest hundredth and those
   * over twice the usual length.
   */
  static int choose(IntStream lengths) {
    int[] sorted = lengths.sorted().toArray();
    int usual = sorted[(int) (USUAL_SHARE * (sorted.length - 1))];
    int room = Math.max(usual, Math.min(MAX_SAMPLES, 2 * usual));
    int longest =
        Arrays.stream(sorted, 0, sorted.length - sorted.length / 100)
            .filter(length -> length <= room)
            .max()
            .orElseThrow();
    return Math.min(MAX_SAMPLES, (longest + MIN_SAMPLES - 1) / MIN_SAMPLES * MIN_SAMPLES);
  }

  static void checkLength(long samples) throws UnreadableSoundException {
    if (samples < MIN_MILLISECONDS * RATE / 1000) {
      throw new UnreadableSoundException(ImportNote.FAULT_SHORT_SOUND, MIN_MILLISECONDS);
    }
  }

  static float peak(float[] samples) {
    float peak = 0;
    for (float sample : samples) {
      peak = Math.max(peak, Math.abs(sample));
    }
    return peak;
  }

  /** Formats the duration to a hundredth of a second, such as 2.5. */
  static String seconds(long samples) {
    return BigDecimal.valueOf(Math.round(100.0 * samples / RATE), 2)
        .stripTrailingZeros()
        .toPlainString();
  }
}
