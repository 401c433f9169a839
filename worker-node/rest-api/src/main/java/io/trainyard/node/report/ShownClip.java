package io.trainyard.node.report;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.system.sound.PlainWav;
import io.trainyard.system.sound.Waveform;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The waveform of a clip.
 *
 * @param wav in base64
 */
record ShownClip(String wav) {
  private static final int BARS = 120;
  private static final int HEIGHT = 40;

  record Bar(int x, int top, int length) {}

  List<Bar> bars() {
    float[] peaks = Waveform.peaks(samples(), BARS);
    return IntStream.range(0, BARS)
        .mapToObj(x -> {
          int length = Math.max(1, Math.round(peaks[x] * HEIGHT));
          return new Bar(x, (HEIGHT - length) / 2, length);
        })
        .toList();
  }

  String seconds() {
    return String.format(Locale.ROOT, "%.1f", (double) samples().length / SoundPreparation.RATE);
  }

  private float[] samples() {
    return PlainWav.samples(Base64.getDecoder().decode(wav));
  }
}
