package io.trainyard.data.extension.sound;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.split.Groups;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SegmentsTest {
  private final Random random = new Random(1);

  /** Any part of the steady chord of a seed, with noise. */
  private float[] segment(int chord) {
    double[] pitches = new SplittableRandom(chord).doubles(6, 0.1, 1.4).toArray();
    int start = random.nextInt(100_000);
    float[] samples = new float[4000];
    for (int i = 0; i < samples.length; i++) {
      for (double pitch : pitches) {
        samples[i] += (float) (0.1 * Math.sin(pitch * (start + i)) + 0.02 * random.nextGaussian());
      }
    }
    return samples;
  }

  @ParameterizedTest
  @CsvSource({"4, 12", "1, 48", "24, 48"})
  void segmentsOfOneRecordingAreFoundWithoutTheirNames(
      int ofChord, int expected, @TempDir Path folder) throws IOException {
    ClipFolder clips = new ClipFolder(folder);
    IntStream.range(0, 48)
        .forEach(i -> clips.clip((i < 24 ? "fan/" : "pump/") + i + ".wav", segment(i / ofChord)));
    try (ParsedDataset read = clips.read()) {
      Optional<StagedGroups> groups = read.arrangement().groups();

      assertThat(groups.isEmpty() ? 48 : Groups.count(groups.get().read())).isEqualTo(expected);
    }
  }
}
