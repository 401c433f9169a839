package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.encoder.signal.LogMelSpectrogram;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SoundEmbeddingTest {
  private static float[] spectrum(float[] item) throws IOException {
    WeightsSource none =
        file -> {
          throw new AssertionError("asked for " + file);
        };
    try (Embedder embedder = new SoundEmbedding(Optional.empty(), item.length).open(none)) {
      return embedder.embed(List.of(ItemContent.of(item)))[0];
    }
  }

  @Test
  void theZerosAfterAClipAreNotHeard() throws IOException {
    assertThat(spectrum(SampleItems.clip(8_000, 48_000, 1)))
        .containsExactly(spectrum(SampleItems.clip(8_000, 8_000, 1)));
  }

  @Test
  void aQuieterClipSoundsTheSame() throws IOException {
    float[] clip = SampleItems.clip(8_000, 8_000, 1);
    float[] quiet = clip.clone();
    IntStream.range(0, quiet.length).forEach(i -> quiet[i] /= 30);

    assertThat(spectrum(quiet)).containsExactly(spectrum(clip), within(1e-3f));
  }

  @Test
  void aToneIsLoudestInItsBand() throws IOException {
    float[] tone = new float[8_000];
    IntStream.range(0, tone.length).forEach(i -> tone[i] = (float) Math.sin(Math.PI * i / 8));
    float[] numbers = spectrum(tone);

    // 1,000 Hz are 15 of 45.2 mels.
    int loudest =
        IntStream.range(0, LogMelSpectrogram.BANDS)
            .reduce(0, (a, b) -> numbers[b] > numbers[a] ? b : a);
    assertThat(loudest).isEqualTo(26);
  }

  @Test
  void silenceAndAClickGiveFiniteNumbers() throws IOException {
    for (float[] item : List.of(new float[16_000], SampleItems.clip(3, 16_000, 1))) {
      float[] numbers = spectrum(item);

      assertThat(IntStream.range(0, numbers.length)).allMatch(i -> Math.abs(numbers[i]) < 20);
    }
  }
}
