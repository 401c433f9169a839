package io.trainyard.engine.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.engine.encoder.ChronosTokens;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PretrainedForecasterTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private float[] noise(int length) {
    float[] numbers = new float[length];
    IntStream.range(0, length).forEach(i -> numbers[i] = (float) random.nextGaussian());
    return numbers;
  }

  /** What the model is asked. The inputs that are longer than the values are known in advance. */
  private static ChronosTokens read(float[] values, List<float[]> inputs, int horizon) {
    ForecastSource source =
        new ForecastSource(
            "day",
            List.of(),
            NumericColumnFormat.DECIMAL_POINT,
            List.of(),
            "sales",
            false,
            inputs.stream()
                .map(in -> new ForecastSource.Input("x", null, in.length > values.length))
                .toList(),
            null,
            Map.of());
    List<ChronosTokens> asked = new ArrayList<>();
    new PretrainedForecaster(
            source,
            TimeStep.of(TimeStep.Unit.DAY, 1, 0, 1),
            horizon,
            groups -> {
              asked.addAll(groups);
              return List.of();
            })
        .forecast(List.of(new Series(List.of(), 5, values, inputs)));
    return asked.get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "30, 14, 0, 30, 1",
    "4000, 14, 0, 1504, 1",
    "4000, 14, 1, 736, 2",
    "4000, 14, 20, 224, 6",
    "30, 14, 20, 30, 21",
    "4000, 1000, 3, 2000, 1"
  })
  void readsTheLatestStepsThatItsTimeAllows(
      int length, int horizon, int inputs, int past, int members) {
    float[] values = noise(length);

    ChronosTokens group =
        read(values, IntStream.range(0, inputs).mapToObj(i -> noise(length)).toList(), horizon);

    assertThat(group.past()).isEqualTo(past);
    assertThat(group.members()).hasSize(members).allMatch(member -> member.length == past);
    assertThat(group.members().get(0)).isEqualTo(Arrays.copyOfRange(values, length - past, length));
  }

  @Test
  void prefersInputsThatAreKnownAndThenThoseThatFollowTheSeries() {
    float[] values = noise(100);
    float[] known = noise(107);
    float[] unrelated = noise(100);
    float[] constant = new float[107];

    ChronosTokens group = read(values, List.of(unrelated, constant, values, known), 7);

    assertThat(group.members()).containsExactly(values, known, values, unrelated);
  }

  @Test
  void theLastValueStandsInForAPastOfNothingButGaps() {
    float[] values = noise(2000);
    Arrays.fill(values, 10, values.length, Float.NaN);

    assertThat(read(values, List.of(), 7).members()).containsExactly(new float[] {values[9]});
  }
}
