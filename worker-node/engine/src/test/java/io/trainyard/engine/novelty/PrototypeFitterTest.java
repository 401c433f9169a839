package io.trainyard.engine.novelty;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.novelty.PrototypeFitter.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrototypeFitterTest {

  private static final int SIZE = 33;

  private final Random random = new Random(2);
  private final PrototypeFitter fitter = new PrototypeFitter(new FeatureSlice(0, SIZE), () -> {});

  /** Each group lies around its own axis. */
  private Point point(int group) {
    float[] numbers = new float[SIZE];
    IntStream.range(0, SIZE).forEach(i -> numbers[i] = (float) random.nextGaussian());
    numbers[group] += 8;
    return new Point(numbers, group);
  }

  private List<Point> points(int count, IntUnaryOperator group) {
    return IntStream.range(0, count).mapToObj(i -> point(group.applyAsInt(i))).toList();
  }

  private long marked(Prototypes prototypes, IntUnaryOperator group) {
    return points(1000, group).stream().filter(point -> prototypes.isFar(point.features())).count();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 300})
  void marksOtherThingsButFewOwnItems(int heldOut) {
    Prototypes prototypes =
        fitter.fit(points(120, i -> i % 4), points(heldOut, i -> i % 4)).orElseThrow();

    assertThat(marked(prototypes, i -> i % 4)).isBetween(5L, 100L);
    assertThat(marked(prototypes, i -> 4 + i % 9)).isGreaterThan(950);
  }

  @Test
  void oneOddItemAmongAFewDoesNotHideOtherThings() {
    List<Point> heldOut = new ArrayList<>(points(5, i -> i % 3));
    heldOut.add(point(20));
    heldOut.get(5).features()[21] += 8;

    Prototypes prototypes = fitter.fit(points(24, i -> i % 3), heldOut).orElseThrow();

    assertThat(marked(prototypes, i -> 4 + i % 9)).isGreaterThan(900);
  }

  @Test
  void mostItemsOfARareClassAreFamiliar() {
    IntUnaryOperator rarely = i -> i % 50 == 7 ? 1 : 0;

    assertThat(marked(fitter.fit(points(1500, rarely), points(300, rarely)).orElseThrow(), i -> 1))
        .isLessThan(250);
  }

  @Test
  void noMeanIsATrainingItemEvenIfThatIsRepeated() {
    List<Point> training = new ArrayList<>(points(60, i -> i % 2));
    training.addAll(Collections.nCopies(20, point(2)));

    float[] means = fitter.fit(training, List.of()).orElseThrow().means();

    assertThat(training).allMatch(point -> Prototypes.nearest(means, point.features()) > 5);
  }

  @Test
  void tooFewItemsGiveNoTest() {
    assertThat(fitter.fit(points(9, i -> 0), points(5, i -> 0))).isEmpty();
  }
}
