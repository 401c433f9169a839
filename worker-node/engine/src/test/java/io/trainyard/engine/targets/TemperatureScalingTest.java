package io.trainyard.engine.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.data.item.Split;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemperatureScalingTest {

  private final Random random = new Random(5);

  /** An answer whose true probabilities are distorted by a temperature. */
  private HeldOutPrediction answer(double distortion) {
    float[] truth = {(float) (3 * random.nextGaussian()), 0, (float) random.nextGaussian()};
    new ClassificationTarget(3, 0).activate(truth, 0);
    double draw = random.nextDouble();
    int label = draw < truth[0] ? 0 : draw < truth[0] + truth[1] ? 1 : 2;
    return HeldOutPrediction.of(
        Split.TEST, 0, new double[] {label}, TemperatureScaling.apply(truth, distortion));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.3, 1, 3})
  void undoesADistortion(double distortion) {
    List<HeldOutPrediction> answers =
        Stream.generate(() -> answer(distortion)).limit(4000).toList();

    assertThat(TemperatureScaling.fit(answers) * distortion).isCloseTo(1, within(0.1));
  }

  @ParameterizedTest
  @ValueSource(floats = {0.9f, 0.9999f})
  void fewPredictionsWithoutAMistakeDoNotMakeCertain(float sure) {
    float[] answer = {sure, 1 - sure};

    double fitted =
        TemperatureScaling.fit(
            Collections.nCopies(18, HeldOutPrediction.of(Split.TEST, 0, new double[] {0}, answer)));

    assertThat(TemperatureScaling.apply(answer, fitted)[0]).isCloseTo(0.95f, within(0.005f));
  }

  @Test
  void theMeanOfNetworksThatDisagreeBecomesAsSureAsTheyAre() {
    float[] first = {0.9f, 0.1f};
    EnsemblePredictions answers =
        new EnsemblePredictions(List.of(List.of(first, first, first, new float[] {0.1f, 0.9f})));

    double fitted = TemperatureScaling.fitEnsemble(1, answers);

    assertThat(answers.means().get(0)[0]).isCloseTo(0.7f, within(1e-6f));
    assertThat(TemperatureScaling.apply(answers.means().get(0), fitted)[0])
        .isCloseTo(0.9f, within(0.005f));
  }

  @Test
  void certainMistakesGiveTheHighestTemperature() {
    double fitted =
        TemperatureScaling.fit(
            List.of(HeldOutPrediction.of(Split.TEST, 0, new double[] {1}, new float[] {1, 0})));

    assertThat(fitted)
        .isBetween(0.99 * TemperatureScaling.MAX_TEMPERATURE, TemperatureScaling.MAX_TEMPERATURE);
  }
}
