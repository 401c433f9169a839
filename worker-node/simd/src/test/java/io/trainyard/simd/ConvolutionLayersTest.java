package io.trainyard.simd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConvolutionLayersTest {
  /** Small whole numbers give exact sums and many ties, which the first patch must win. */
  @Test
  void equalsTheDefinitionForRandomShapes() {
    for (int seed = 0; seed < 40; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      ConvolutionShape shape =
          new ConvolutionShape(
              random.nextInt(10, 16),
              random.nextInt(10, 16),
              random.nextInt(1, 5),
              random.nextInt(1, 36));
      assertEqualsDefinition(shape, random.nextInt(1, 36), () -> random.nextInt(-1, 2));
    }
  }

  /** A helper that has just started must give the same bits as one whose code is compiled. */
  @Test
  void givesTheSameBitsWhateverTheWidthOfVectorsAndTheCompiler() {
    SplittableRandom random = new SplittableRandom(1);
    ConvolutionLayers layers = new ConvolutionLayers(3, 14, 13, List.of(21, 40));
    float[] parameters = numbers(layers.parameters(), () -> random.nextDouble(-1, 1));
    float[] input = numbers(2 * layers.inputs(), random::nextDouble);
    float[] error = numbers(2 * layers.outputs(), () -> random.nextDouble(-1, 1));
    float[] output = new float[error.length];
    float[] gradient = new float[parameters.length];

    for (int pass = 0; pass < 1_000; pass++) {
      layers.forward(parameters, input, 2, output);
      layers.backward(parameters, error, 2, gradient);
      assertThat(List.of(Arrays.hashCode(output), Arrays.hashCode(gradient)))
          .containsExactly(576072227, -1134282506);
    }
  }

  @Test
  void refusesItemsThatAreTooSmall() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ConvolutionLayers(1, 9, 20, List.of(4, 4)))
        .withMessageContaining("3x9x4");
  }

  private static void assertEqualsDefinition(
      ConvolutionShape shape, int filters, DoubleSupplier values) {
    ConvolutionLayers layers =
        new ConvolutionLayers(
            shape.channels(), shape.height(), shape.width(), List.of(shape.filters(), filters));
    float[] parameters = numbers(layers.parameters(), values);
    float[] input = numbers(2 * layers.inputs(), values);
    float[] error = numbers(2 * layers.outputs(), values);
    float[] output = new float[error.length];
    float[] gradient = new float[parameters.length];

    layers.forward(parameters, input, 2, output);
    layers.backward(parameters, error, 2, gradient);

    PlainConvolution first = new PlainConvolution(shape, 0);
    PlainConvolution second = new PlainConvolution(shape.next(filters), shape.parameters());
    double[] expected = new double[gradient.length];
    for (int item = 0; item < 2; item++) {
      double[] pixels = part(input, item, layers.inputs());
      double[] between = first.forward(parameters, pixels);
      assertThat(part(output, item, layers.outputs()))
          .as("output of %s, then %d filters", shape, filters)
          .isEqualTo(second.forward(parameters, between));
      double[] errors = part(error, item, layers.outputs());
      first.backward(
          parameters, pixels, second.backward(parameters, between, errors, expected), expected);
    }
    assertThat(part(gradient, 0, gradient.length))
        .as("gradient of %s, then %d filters", shape, filters)
        .isEqualTo(expected);
  }

  private static float[] numbers(int length, DoubleSupplier values) {
    float[] numbers = new float[length];
    for (int i = 0; i < length; i++) {
      numbers[i] = (float) values.getAsDouble();
    }
    return numbers;
  }

  private static double[] part(float[] numbers, int index, int length) {
    return IntStream.range(0, length).mapToDouble(i -> numbers[index * length + i]).toArray();
  }
}
