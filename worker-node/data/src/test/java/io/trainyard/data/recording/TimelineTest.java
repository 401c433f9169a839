package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineTest extends RecordingFixture {
  private static Timeline of(double... times) {
    return Timeline.of(IntStream.range(0, times.length).toArray(), times, 1000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void theOrderOfRowsRepeatsAndMissingRowsChangeNoRecording(int seed) throws IOException {
    Random random = new Random(seed);
    List<String> rows = new ArrayList<>(longTable(8, 20).lines().toList());
    String header = rows.remove(0);
    rows.remove(1 + random.nextInt(18));
    rows.add(rows.get(random.nextInt(rows.size())));
    Collections.shuffle(rows, random);

    ParsedDataset dataset = read(header + "\n" + String.join("\n", rows));

    assertThat(dataset.items()).isEqualTo(8);
    for (int item = 0; item < 8; item++) {
      double[] read = channel(dataset, item, 0);
      assertThat(read).containsExactly(values((int) read[0] / 1000, 20), within(0.01));
    }
    assertThat(dataset.warnings())
        .contains(ImportNote.TIMES_SORTED.sentence(), ImportNote.TIMES_REPEATED.sentence());
  }

  @Test
  void aCoarseClockLosesNoRow() {
    assertThat(of(0, 0, 0, 1, 1, 1, 2, 2).rows()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
  }

  @Test
  void jitterMakesNoGaps() {
    assertThat(of(0, 20, 45, 60, 80, 108, 120).rows()).containsExactly(0, 1, 2, 3, 4, 5, 6);
  }

  @Test
  void aClockThatStartsAgainOrJumpsIsAPause() {
    Timeline restarted = of(0, 1, 2, 3, 0, 1, 2, 3);

    assertThat(restarted.rows()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
    assertThat(restarted.pauses().stream()).containsExactly(4);
    assertThat(of(0, 1, 3, 4, 500, 501).pauses().stream()).containsExactly(5);
  }
}
