package io.trainyard.engine.extension.trees;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BinnedColumnTest {
  private static final float[] ODD = {
    0f,
    -0f,
    Float.MIN_VALUE,
    -Float.MIN_VALUE,
    1f,
    Math.nextUp(1f),
    Float.MAX_VALUE,
    -Float.MAX_VALUE
  };

  /** Stored trees compare values with thresholds, and must go the way that they grew. */
  @Test
  void aValueIsBelowTheThresholdAfterItsBinAndNotBelowTheOneBefore() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 300; i++) {
      float[] values = new float[random.nextInt(1, 600)];
      int distinct = random.nextInt(1, 600);
      for (int row = 0; row < values.length; row++) {
        values[row] =
            random.nextInt(9) == 0
                ? ODD[random.nextInt(ODD.length)]
                : random.nextInt(distinct) / 7f;
      }
      int mostBins = i % 2 == 0 ? 256 : 16;

      BinnedColumn column = new BinnedColumn(values, mostBins);

      assertThat(column.binCount()).isLessThanOrEqualTo(mostBins);
      assertThat(IntStream.range(0, values.length)).allMatch(row -> fits(column, row, values[row]));
    }
  }

  private static boolean fits(BinnedColumn column, int row, float value) {
    int bin = column.binOf(row);
    return (bin == 0 || value >= column.thresholdAfter(bin - 1))
        && (bin == column.binCount() - 1 || value < column.thresholdAfter(bin));
  }

  @Test
  void aRareValueGetsItsOwnBinIfThereAreEnough() {
    float[] values = new float[1000];
    values[0] = -2;
    values[1] = -1;

    assertThat(new BinnedColumn(values, 16).binCount()).isEqualTo(3);
  }

  @Test
  void aFrequentValueLeavesTheOtherBinsToTheOtherRows() {
    float[] values = new float[1000];
    IntStream.range(0, 150).forEach(row -> values[row] = row + 1f);

    BinnedColumn column = new BinnedColumn(values, 16);

    assertThat(IntStream.range(0, 150).map(column::binOf))
        .containsExactlyElementsOf(
            IntStream.range(0, 150).map(row -> 1 + row / 10).boxed().toList());
  }
}
