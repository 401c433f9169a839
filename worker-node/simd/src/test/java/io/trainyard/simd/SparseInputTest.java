package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.simd.Layer.Pass;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SparseInputTest {
  private final SplittableRandom random = new SplittableRandom(1);

  /** One layer gets sparse and dense batches of different sizes in turns. */
  @Test
  void aDenseLayerGivesTheBitsOfPlainSumsWhetherItSkipsZerosOrNot() {
    for (int shape = 0; shape < 4; shape++) {
      int inputs = random.nextInt(1, 300);
      int units = random.nextInt(128, 150);
      float[] parameters =
          Arrays.copyOf(randomFloats(1, (inputs + 1) * units, 1).row(0), (inputs + 1) * units);
      LayerParameters all = new LayerParameters(FloatBuffer.wrap(parameters), 0);
      DenseLayer layer = new DenseLayer(all, inputs, units, false);
      for (double density : new double[] {0.1, 1, 0, 0.05}) {
        Pass pass = Pass.ofFirstStep(0, random.nextInt(100, 150), true, 0, Splitter.NONE);
        Matrix input = randomFloats(pass.batchSize(), inputs, density);
        assertThat(new SparseInput(all, inputs, units).tryLoad(input, pass)).isEqualTo(density < 1);

        assertSums(layer.forward(input, pass), input, pass.batchSize(), parameters, inputs, units);
        assertGradient(layer, input, pass, inputs, units);
      }
    }
  }

  @Test
  void aNumberThatIsNoNumberIsNotSkipped() {
    Pass pass = Pass.ofFirstStep(0, 128, false, 0, Splitter.NONE);
    Matrix input = randomFloats(128, 9, 0);
    input.row(5)[3] = Float.NaN;
    LayerParameters zeros = new LayerParameters(FloatBuffer.allocate(10 * 128), 0);

    Matrix output = new DenseLayer(zeros, 9, 128, true).forward(input, pass);

    assertThat(output.row(5)[127]).isNaN();
    assertThat(output.row(6)[127]).isZero();
  }

  private static void assertSums(
      Matrix output, Matrix input, int items, float[] parameters, int inputs, int units) {
    for (int item = 0; item < items; item++) {
      float[] sums = new float[units];
      for (int unit = 0; unit < units; unit++) {
        for (int i = 0; i < inputs; i++) {
          sums[unit] = Math.fma(input.row(item)[i], parameters[unit * inputs + i], sums[unit]);
        }
        sums[unit] += parameters[inputs * units + unit];
      }
      assertThat(Arrays.copyOf(output.row(item), units)).isEqualTo(sums);
    }
  }

  private void assertGradient(DenseLayer layer, Matrix input, Pass pass, int inputs, int units) {
    Matrix gradOutput = randomFloats(pass.batchSize(), units, 1);
    float[] expected = new float[layer.parameterCount()];
    for (int item = 0; item < pass.batchSize(); item++) {
      for (int unit = 0; unit < units; unit++) {
        for (int i = 0, at = unit * inputs; i < inputs; i++, at++) {
          expected[at] = Math.fma(input.row(item)[i], gradOutput.row(item)[unit], expected[at]);
        }
        expected[inputs * units + unit] += gradOutput.row(item)[unit];
      }
    }
    float[] found = new float[expected.length];

    layer.backward(
        gradOutput,
        pass,
        (parameter, piece, from, length, decays) ->
            System.arraycopy(piece, from, found, parameter, length));

    assertThat(found).isEqualTo(expected);
  }

  /** The padding is NaN, which must not reach a result. */
  private Matrix randomFloats(int rows, int columns, double density) {
    Matrix matrix = new Matrix().reserve(rows, columns);
    for (float[] row : matrix.rows()) {
      Arrays.fill(row, Float.NaN);
      for (int i = 0; i < columns; i++) {
        row[i] = random.nextDouble() < density ? random.nextFloat(-1, 1) : 0;
      }
    }
    return matrix;
  }
}
