package io.trainyard.contract.internal.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.RunSeries;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesSampleTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void thinningKeepsTheCountTheOrderTheExtremesAndTheMeansAlsoAcrossStoring(int seed)
      throws IOException {
    Random random = new Random(seed);
    double[] values = random.doubles(1 + random.nextInt(seed * 1_000), -5, 5).toArray();
    SeriesSample sample = new SeriesSample();
    for (int step = 0; step < values.length; step++) {
      List<ScriptPoint> points = List.of(new ScriptPoint(step, 0, Map.of("x", values[step])));
      sample.add(1, step + 1L, points);
      sample.add(1, 1L + random.nextInt(step + 1), points);
      if (random.nextInt(1_000) == 0) {
        sample = SeriesSample.of(Json.read(Json.bytes(sample.stored()), SeriesSample.Stored.class));
      }
    }
    int max = 10 + random.nextInt(SeriesSample.MAX_POINTS - 9);

    RunSeries.Curve curve = sample.curves(max).get(0);

    assertThat(curve.count()).isEqualTo(values.length);
    assertThat(curve.last()).isEqualTo(values[values.length - 1]);
    assertThat(curve.steps())
        .isSorted()
        .hasSizeBetween(Math.min(values.length, max / 3), max)
        .startsWith(0L)
        .endsWith(values.length - 1L);
    assertThat(curve.values())
        .isEqualTo(curve.steps().stream().map(step -> values[step.intValue()]).toList())
        .contains(
            Arrays.stream(values).min().orElseThrow(), Arrays.stream(values).max().orElseThrow());
    RunSeries.Curve means = sample.means().get(0);
    int from = 0;
    for (int i = 0; i < means.steps().size(); i++) {
      int to = means.steps().get(i).intValue() + 1;
      assertThat(means.values().get(i))
          .isCloseTo(Arrays.stream(values, from, to).average().orElseThrow(), within(1e-9));
      from = to;
    }
  }

  @Test
  void valuesThatAreNotFiniteHideNeitherTheExtremesNorTheLastFiniteValue() {
    Map<Integer, Double> odd =
        Map.of(0, Double.NaN, 7, Double.POSITIVE_INFINITY, 8, 50.0, 9, 0.01, 3_999, 2.0);

    RunSeries.Curve curve =
        logged(step -> odd.getOrDefault(step, step < 4_000 ? 1 : Double.NaN)).curves(10).get(0);

    assertThat(curve.values()).containsSubsequence(50.0, 0.01, 2.0).endsWith(Double.NaN);
  }

  @Test
  void aCurveThatWasSentKeepsEachSpikeAndItsMeanWhenItIsContinued() {
    SeriesSample master = logged(step -> step % 1_000 == 500 ? 49 + step / 500 : 1);
    SeriesSample window = SeriesSample.of(new RunSeries(1, master.curves(1_000), null, null));

    window.add(1, 2, Collections.nCopies(5_000, new ScriptPoint(5_000, 0, Map.of("x", 1.0))));

    RunSeries.Curve curve = window.curve("x");
    assertThat(curve.count()).isEqualTo(10_000);
    assertThat(curve.values()).containsSubsequence(50.0, 52.0, 54.0, 56.0, 58.0);
    assertThat(curve.means().get(curve.steps().indexOf(500L))).isBetween(2.0, 8.0);
  }

  private static SeriesSample logged(IntToDoubleFunction value) {
    SeriesSample sample = new SeriesSample();
    sample.add(
        1,
        1,
        IntStream.range(0, 5_000)
            .mapToObj(step -> new ScriptPoint(step, 0, Map.of("x", value.applyAsDouble(step))))
            .toList());
    return sample;
  }

  @RepeatedTest(20)
  void aLaterAttemptHidesEarlierValuesOfItsNamesFromItsFirstStepOn(RepetitionInfo seed)
      throws IOException {
    Random random = new Random(seed.getCurrentRepetition());
    int end = 2 + random.nextInt(random.nextBoolean() ? 900 : 9_000);
    int from = random.nextInt(end);
    SeriesSample first = new SeriesSample();
    first.add(1, 1, steps(0, end, Map.of("loss", 1.0, "other", 1.0)));
    first.add(2, 2, steps(from, from + 1, Map.of("loss", 2.0)));
    SeriesSample sample =
        SeriesSample.of(Json.read(Json.bytes(first.stored()), SeriesSample.Stored.class));

    sample.add(2, 3, steps(from + 1, from + 10, Map.of("loss", 2.0)));

    RunSeries.Curve loss = sample.curve("loss");
    assertThat(loss.steps()).isSorted().doesNotHaveDuplicates().endsWith(from + 9L);
    assertThat(loss.means()).hasSameSizeAs(loss.values());
    assertThat(loss.count()).isBetween(end < 1_000 ? from + 10L : from - 64L, from + 10L);
    assertThat(sample.curve("other").count()).isEqualTo(end);
    assertThat(List.of(sample.counts(1, "loss", from - 1), sample.counts(1, "other", from)))
        .containsOnly(true);
    assertThat(sample.counts(1, "loss", from)).isFalse();
  }

  private static List<ScriptPoint> steps(long from, long to, Map<String, Double> values) {
    return LongStream.range(from, to).mapToObj(step -> new ScriptPoint(step, 0, values)).toList();
  }
}
