package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.simd.tile.GemmTile;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MatMulTest {
  /** Small whole numbers give exact sums. One object serves all shapes, as in a layer. */
  @Test
  void multipliesMatricesOfRandomShapes() {
    SplittableRandom random = new SplittableRandom(1);
    MatMul matMul = new MatMul();
    for (int i = 0; i < 60; i++) {
      int rows = random.nextInt(1, 20) + (i % 10 == 0 ? GemmTile.ROWS : 0);
      int depth = random.nextInt(1, 500);
      int columns = random.nextInt(1, 80);
      Matrix left = wholeNumbers(rows, depth, random);
      Matrix right = wholeNumbers(depth, columns, random);
      if (random.nextBoolean()) {
        matMul.pack(right.whole(), depth, columns, Splitter.NONE);
      } else {
        matMul.packTransposed(
            new Matrix().transpose(right.whole(), depth, columns).whole(),
            columns,
            depth,
            Splitter.NONE);
      }
      Matrix twice = wholeNumbers(rows, columns, random);

      matMul.multiply(left.whole(), rows, twice.whole(), false);
      matMul.multiply(
          new Transposed(new Matrix().transpose(left.whole(), rows, depth).whole()),
          rows,
          twice.whole(),
          true);

      for (int row = 0; row < rows; row++) {
        assertThat(Arrays.copyOf(twice.row(row), columns))
            .isEqualTo(twiceTheProduct(left.row(row), right, depth, columns));
      }
    }
  }

  /** The build runs this again with NEON's 4 lanes. Each result is rounded like one plain chain. */
  @Test
  void allTilesGiveTheSameBits() {
    assertThat(VectorWidth.LANES != 4 || GemmTile.WIDTH == 16)
        .as("NEON has the wide tile")
        .isTrue();
    SplittableRandom random = new SplittableRandom(2);
    int rows = 4 * GemmTile.HEIGHT;
    int depth = 171;
    int columns = GemmTile.WIDTH + GemmTile.NARROW;
    Matrix left = fractions(rows, depth, random);
    Matrix right = fractions(depth, columns, random);
    Matrix product = new Matrix().reserve(rows, columns);
    MatMul matMul = new MatMul();
    matMul.pack(right.whole(), depth, columns, Splitter.NONE);

    matMul.multiply(left.whole(), rows, product.whole(), false);

    for (int row = 0; row < rows; row++) {
      float[] chains = new float[columns];
      for (int i = 0; i < depth; i++) {
        for (int column = 0; column < columns; column++) {
          chains[column] = Math.fma(left.row(row)[i], right.row(i)[column], chains[column]);
        }
      }
      assertThat(product.row(row)).startsWith(chains);
    }
  }

  /** An LSTM multiplies this padding with zeros. */
  @Test
  void anEarlierOperandLeavesNothingInThePaddingOfAResult() {
    MatMul matMul = new MatMul();
    matMul.pack(
        wholeNumbers(4, 1, new SplittableRandom(1)).whole(), 4, GemmTile.NARROW, Splitter.NONE);
    Matrix zeros = new Matrix().reserve(4, 4);
    Matrix product = new Matrix().reserve(4, 1);

    matMul.pack(zeros.whole(), 4, 1, Splitter.NONE);
    matMul.multiply(zeros.whole(), 4, product.whole(), false);

    assertThat(product.row(0)).containsOnly(0);
  }

  private static Matrix fractions(int rows, int columns, SplittableRandom random) {
    Matrix matrix = new Matrix().reserve(rows, columns);
    for (float[] row : matrix.rows()) {
      for (int column = 0; column < columns; column++) {
        row[column] = random.nextFloat(-1, 1);
      }
    }
    return matrix;
  }

  private static float[] twiceTheProduct(float[] left, Matrix right, int depth, int columns) {
    float[] sums = new float[columns];
    for (int i = 0; i < depth; i++) {
      for (int column = 0; column < columns; column++) {
        sums[column] += 2 * left[i] * right.row(i)[column];
      }
    }
    return sums;
  }

  /** The padding is NaN, which must not reach a result. */
  private static Matrix wholeNumbers(int rows, int columns, SplittableRandom random) {
    Matrix matrix = new Matrix().reserve(rows, columns);
    Arrays.stream(matrix.rows()).forEach(row -> Arrays.fill(row, Float.NaN));
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columns; column++) {
        matrix.row(row)[column] = (float) random.nextInt(1, 5);
      }
    }
    return matrix;
  }
}
