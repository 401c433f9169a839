package io.trainyard.engine.extension.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.trainyard.engine.model.trees.TreeEnsemble;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TreeEnsembleTest {
  /** One mean of the inputs 1 and 2, a tree on it, and a tree on input 0. */
  private static final float[] TWO_TREES = {
    0.5f, 0, 1, 1, 2, -4, 4, 7, 3, 0, 5, -1, 10, -1, 20, 7, 0, 0.5f, 5, -1, 1, -1, 2
  };

  private static TreeEnsemble read(float[] numbers) {
    ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Float.BYTES);
    bytes.asFloatBuffer().put(numbers);
    return TreeEnsemble.read(bytes.array(), 3, 1);
  }

  @Test
  void addsUpTheLeavesOfAllTreesOrOfTheFirst() {
    TreeEnsemble trees = read(TWO_TREES);
    float[] items = {0, 1, 0, 0.5f, 0, 1};

    assertThat(trees.predict(items, 0)).containsExactly(11);
    assertThat(trees.predict(items, 3)).containsExactly(22);
    assertThat(trees.firstTrees(1, 0.25f).predict(items, 3)).containsExactly(20);
    assertThat(TreeEnsemble.read(trees.firstTrees(1, 0.25f).bytes(), 3, 1).weight())
        .isEqualTo(0.25f);
  }

  @Test
  void changedNumbersAreRefusedOrGiveAPrediction() {
    float[] odd = {-1, 0, 1, 2, 3, 5, 7, 99, 0.5f, -7, 1e20f, Float.NaN};
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 5000; i++) {
      float[] numbers = Arrays.copyOf(TWO_TREES, TWO_TREES.length - random.nextInt(9) / 7);
      for (int change = random.nextInt(3); change >= 0; change--) {
        numbers[random.nextInt(numbers.length)] = odd[random.nextInt(odd.length)];
      }
      Throwable refusal = catchThrowable(() -> read(numbers));
      if (refusal == null) {
        assertThat(read(numbers).predict(new float[] {1, 0, 1}, 0)[0]).isFinite();
      } else {
        assertThat(refusal).isExactlyInstanceOf(IllegalArgumentException.class);
        refused++;
      }
    }
    assertThat(refused).isBetween(2500, 4900);
  }

  @Test
  void theMeanThatEncodesARowDoesNotDependOnItsOwnLabel() {
    int[] values = IntStream.range(0, 40).map(row -> row % 4).toArray();
    // With so much noise, the smoothing of all rows stays, too.
    double[] labels =
        IntStream.range(0, 40).mapToDouble(row -> row % 4 + row / 4 % 2 * 9).toArray();
    double[] changed = labels.clone();
    // The mean of all rows stays.
    changed[0] += 8;
    changed[1] -= 8;
    TargetEncoding before = new TargetEncoding(0, 4, values, labels);
    TargetEncoding after = new TargetEncoding(0, 4, values, changed);

    assertThat(after.ofRow(0)).isEqualTo(before.ofRow(0)).isNotZero();
    assertThat(after.toFloats()[2]).isGreaterThan(before.toFloats()[2]);
  }

  @Test
  void theMeansOfACategoryThatDecidesTheLabelAreHardlySmoothed() {
    int[] values = IntStream.range(0, 40).map(row -> row % 4).toArray();
    double[] labels = Arrays.stream(values).asDoubleStream().toArray();

    assertThat(new TargetEncoding(0, 4, values, labels).toFloats()[2]).isBetween(-1.5f, -1.45f);
  }
}
