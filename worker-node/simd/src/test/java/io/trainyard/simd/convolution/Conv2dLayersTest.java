package io.trainyard.simd.convolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.trainyard.simd.Layer;
import io.trainyard.simd.LayerParameters;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.Splitter;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class Conv2dLayersTest {
  /** Small whole numbers give exact sums and many ties, which the first patch must win. */
  @Test
  void equalsTheDefinitionForRandomShapes() {
    for (int seed = 0; seed < 40; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Conv2dShape shape =
          new Conv2dShape(
              random.nextInt(10, 16),
              random.nextInt(10, 16),
              random.nextInt(1, seed % 2 == 0 ? 5 : 20),
              random.nextInt(1, 36));
      assertEqualsDefinition(shape, random.nextInt(1, 36), () -> random.nextInt(-1, 2));
    }
  }

  @Test
  void equalsTheDefinitionForMoreChannelsThanAPanelHas() {
    SplittableRandom random = new SplittableRandom(1);

    assertEqualsDefinition(new Conv2dShape(10, 10, 170, 5), 3, () -> random.nextInt(-1, 2));
  }

  @Test
  void refusesItemsThatAreTooSmall() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new Conv2dLayers(
                new LayerParameters(FloatBuffer.allocate(0), 0), List.of(1, 9, 20), List.of(4, 4)))
        .withMessageContaining("3x9x4");
  }

  private static void assertEqualsDefinition(
      Conv2dShape shape, int filters, DoubleSupplier values) {
    float[] parameters =
        randomFloats(shape.parameterCount() + shape.next(filters).parameterCount(), values);
    Conv2dLayers layers =
        new Conv2dLayers(
            new LayerParameters(FloatBuffer.wrap(parameters), 0),
            List.of(shape.inChannels(), shape.height(), shape.width()),
            List.of(shape.outChannels(), filters));
    float[] input = randomFloats(2 * shape.inputSize(), values);
    float[] gradOutput = randomFloats(2 * layers.outputSize(), values);
    float[] gradient = new float[parameters.length];
    Layer.Pass pass = Layer.Pass.ofFirstStep(0, 2, true, 0, Splitter.NONE);

    Matrix output = layers.forward(twoRows(input), pass);
    layers.backward(
        twoRows(gradOutput),
        pass,
        (parameter, piece, from, length, decays) ->
            System.arraycopy(piece, from, gradient, parameter, length));

    ReferenceConv2d first = new ReferenceConv2d(shape, 0);
    ReferenceConv2d second = new ReferenceConv2d(shape.next(filters), shape.parameterCount());
    double[] expected = new double[gradient.length];
    for (int item = 0; item < 2; item++) {
      double[] pixels = part(input, item, shape.inputSize());
      double[] between = first.forward(parameters, pixels);
      assertThat(part(output.row(item), 0, layers.outputSize()))
          .as("output of %s, then %d filters", shape, filters)
          .isEqualTo(second.forward(parameters, between));
      double[] gradOfItem = part(gradOutput, item, layers.outputSize());
      first.backward(
          parameters, pixels, second.backward(parameters, between, gradOfItem, expected), expected);
    }
    assertThat(part(gradient, 0, gradient.length))
        .as("gradient of %s, then %d filters", shape, filters)
        .isEqualTo(expected);
  }

  private static Matrix twoRows(float[] floats) {
    int length = floats.length / 2;
    Matrix matrix = new Matrix().reserve(2, length);
    System.arraycopy(floats, 0, matrix.row(0), 0, length);
    System.arraycopy(floats, length, matrix.row(1), 0, length);
    return matrix;
  }

  private static float[] randomFloats(int length, DoubleSupplier values) {
    float[] floats = new float[length];
    for (int i = 0; i < length; i++) {
      floats[i] = (float) values.getAsDouble();
    }
    return floats;
  }

  private static double[] part(float[] floats, int index, int length) {
    return IntStream.range(0, length).mapToDouble(i -> floats[index * length + i]).toArray();
  }
}
