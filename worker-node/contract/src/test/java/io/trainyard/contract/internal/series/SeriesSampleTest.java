package io.trainyard.contract.internal.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptSeries;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesSampleTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void thinningKeepsTheCountTheOrderAndTheMeansAlsoAcrossStoring(int seed) throws IOException {
    Random random = new Random(seed);
    double[] values = random.doubles(1 + random.nextInt(seed * 1_000), -5, 5).toArray();
    SeriesSample sample = new SeriesSample();
    for (int step = 0; step < values.length; step++) {
      List<ScriptPoint> points = List.of(new ScriptPoint(step, 0, Map.of("x", values[step])));
      sample.add(step + 1L, points);
      sample.add(1L + random.nextInt(step + 1), points);
      if (random.nextInt(1_000) == 0) {
        sample = SeriesSample.of(Json.read(Json.bytes(sample.stored()), SeriesSample.Stored.class));
      }
    }
    int max = 10 + random.nextInt(SeriesSample.MAX_POINTS - 9);

    ScriptSeries.Curve curve = sample.curves(max).get(0);

    assertThat(curve.count()).isEqualTo(values.length);
    assertThat(curve.last()).isEqualTo(values[values.length - 1]);
    assertThat(curve.steps())
        .isSorted()
        .hasSizeBetween(Math.min(values.length, max / 2), max)
        .endsWith(values.length - 1L);
    int from = 0;
    for (int i = 0; i < curve.steps().size(); i++) {
      int to = curve.steps().get(i).intValue() + 1;
      assertThat(curve.values().get(i))
          .isCloseTo(Arrays.stream(values, from, to).average().orElseThrow(), within(1e-9));
      from = to;
    }
  }
}
