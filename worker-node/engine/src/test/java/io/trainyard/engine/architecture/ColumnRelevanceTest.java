package io.trainyard.engine.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.ClassificationTarget;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnRelevanceTest {
  private static final int ITEMS = 1000;

  private final Batch sample = new Batch(ITEMS, new int[0]);

  @ParameterizedTest
  @ValueSource(ints = {2, 40})
  void findsABandAndARareValueAmongNoise(int classes) {
    Random random = new Random(1);
    float[][] columns = new float[4][ITEMS];
    for (int item = 0; item < ITEMS; item++) {
      columns[0][item] = (float) random.nextGaussian();
      columns[1][item] = item % 25 == 0 ? 0 : 1;
      columns[2][item] = (float) random.nextGaussian();
      sample.add(new float[0]);
      boolean last = Math.abs(columns[0][item]) < 0.5 || columns[1][item] == 0;
      sample.labels()[item] = last ? classes - 1 : 0;
    }

    double[] weights = weights(classes, columns);

    assertThat(weights[0]).isGreaterThan(weights[1]);
    assertThat(weights[1]).isGreaterThan(2 * weights[2]);
    assertThat(weights[3]).isPositive().isLessThanOrEqualTo(weights[2]);
  }

  @Test
  void withoutEvidenceAllColumnsCountTheSame() {
    sample.add(new float[0]);

    assertThat(weights(2, new float[][] {{1}, {-3}})).containsExactly(1, 1);
  }

  private double[] weights(int classes, float[][] columns) {
    List<byte[]> bins = Stream.of(columns).map(ColumnRelevanceTest::bins).toList();
    return ColumnRelevance.weights(sample, new ClassificationTarget(classes, 0), bins);
  }

  private static byte[] bins(float[] values) {
    float[] sorted = values.clone();
    Arrays.sort(sorted);
    return ColumnRelevance.bins(values, sorted);
  }
}
