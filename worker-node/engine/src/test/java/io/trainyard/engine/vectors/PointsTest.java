package io.trainyard.engine.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointsTest {
  private final SplittableRandom random = new SplittableRandom(1);

  @ParameterizedTest
  @CsvSource({"1, 5", "63, 8", "64, 1", "200, 30", "200, 31"})
  void distancesHaveTheBitsOfSingleOnes(int count, int size) {
    List<float[]> points = Stream.generate(() -> point(size)).limit(count).toList();
    float[] from = point(size);

    assertThat(new Points(points).squaredDistances(from))
        .containsExactly(
            points.stream()
                .map(point -> Vectors.squaredDistance(from, point, 0))
                .toArray(Float[]::new));
  }

  private float[] point(int size) {
    float[] point = new float[size];
    for (int i = 0; i < size; i++) {
      point[i] = random.nextFloat();
    }
    return point;
  }
}
