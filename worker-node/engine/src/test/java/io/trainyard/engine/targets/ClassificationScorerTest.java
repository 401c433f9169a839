package io.trainyard.engine.targets;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.Split;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassificationScorerTest {
  private static final int ITEMS = 2000;
  private static final Scorer JUDGE =
      new ClassificationScorer(List.of("no", "yes"), UnaryOperator.identity());

  @ParameterizedTest
  @CsvSource({"1, 0", "2.5, 0", "2.5, -3", "2, 1"})
  void anUncertainOutcomeHasNoDoubtfulLabels(double separation, double bias) {
    List<ScoredPrediction> answers = answers(separation, bias, 0);

    assertThat(JUDGE.worstMistakes(answers)).hasSizeGreaterThan(ITEMS / 10);
    assertThat(JUDGE.doubtfulLabels(answers, answers)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"20, 0, 60", "20, 0, 10", "40, 0, 240", "80, -130, 60"})
  void flippedLabelsOfSeparatedClassesAreFound(double separation, double bias, int flipped) {
    List<ScoredPrediction> answers = answers(separation, bias, flipped);

    List<ScoredPrediction> doubtful = JUDGE.doubtfulLabels(answers, answers).toList();

    assertThat(
            doubtful.stream()
                .filter(answer -> isFlipped(answer.position().index(), flipped))
                .count())
        .isGreaterThan(flipped * 2L / 3)
        .as("all but the right labels of under a hundredth of the items")
        .isGreaterThan(doubtful.size() - ITEMS / 100L);
  }

  private static boolean isFlipped(long index, int flipped) {
    return index * flipped % ITEMS < flipped;
  }

  /** The answers of a calibrated model. */
  private static List<ScoredPrediction> answers(double separation, double bias, int flipped) {
    Random random = new Random(1);
    double noise = (double) flipped / ITEMS;
    return IntStream.range(0, ITEMS)
        .mapToObj(i -> {
          double chance = 1 / (1 + Math.exp(-bias - separation * random.nextGaussian()));
          boolean yes = (random.nextDouble() < chance) != isFlipped(i, flipped);
          float answer = (float) (noise + (1 - 2 * noise) * chance);
          return JUDGE.score(
              new ItemPosition(Split.TEST, i),
              new double[] {yes ? 1 : 0},
              new float[] {1 - answer, answer});
        })
        .toList();
  }
}
