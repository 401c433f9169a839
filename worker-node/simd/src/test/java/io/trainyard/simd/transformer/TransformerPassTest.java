package io.trainyard.simd.transformer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.simd.ReverseOrderThreads;
import io.trainyard.simd.transformer.Transformer.Style;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs with bounds checks for each vector width. PublishersCodeIT compares with PyTorch. */
class TransformerPassTest {
  private static final int WIDTH = 128;
  private static final int HIDDEN = 4 * WIDTH;

  private final Random random = new Random(1);
  private final List<Integer> factorStarts = new ArrayList<>(List.of(0));
  private float[] adapters = {};

  @ParameterizedTest
  @EnumSource
  void theGradientOfEachFactorIsTheSlopeOfTheResult(Style style) {
    Transformer layers = transformer(style);
    List<float[]> sequences = sequences(5, 1, 18);
    List<float[]> gradOutputs = sequences(1, 1, 1);
    float[] gradient = gradient(pass(layers, 1), sequences, gradOutputs);
    for (int factor = 1; factor < factorStarts.size(); factor++) {
      int from = factorStarts.get(factor - 1);
      float[] own = Arrays.copyOfRange(gradient, from, factorStarts.get(factor));
      double length = Math.sqrt(dot(own, own));
      double slope = 0;
      for (double step : new double[] {0.02, -0.02}) {
        float[] moved = adapters.clone();
        IntStream.range(0, own.length)
            .forEach(i -> moved[from + i] += (float) (step * own[i] / length));
        layers.setAdapters(moved, new ReverseOrderThreads(1));
        List<float[]> results = pass(layers, 1).forward(sequences);
        slope +=
            IntStream.range(0, 3).mapToDouble(i -> dot(results.get(i), gradOutputs.get(i))).sum()
                / (2 * step);
      }
      assertThat(slope / length).as("factor %s", factor).isCloseTo(1, within(0.01));
    }
  }

  @ParameterizedTest
  @EnumSource
  void neitherThreadsNorSkippedSequencesNorEarlierPassesChangeABit(Style style) {
    Transformer layers = transformer(style);
    TransformerPass used = pass(layers, 3);
    for (int length : new int[] {1, 2, 31, 33, 65, 161, 257, 7}) {
      List<float[]> all = sequences(1 + random.nextInt(150), length, 1 + length / 2);
      Arrays.fill(all.get(0), Float.NaN);
      List<float[]> gradOutputs =
          List.of(new float[WIDTH], randomFloats(WIDTH, 1), randomFloats(WIDTH, 1));
      // A new thread is used, because larger working memory would hide a wrong index.
      float[] alone =
          CompletableFuture.supplyAsync(
                  () -> gradient(pass(layers, 1), all.subList(1, 3), gradOutputs.subList(1, 3)),
                  task -> new Thread(task).start())
              .join();

      assertThat(gradient(used, all, gradOutputs)).isEqualTo(alone).doesNotContain(Float.NaN);
    }
  }

  /** The computers of a run may have different processors. */
  @ParameterizedTest
  @CsvSource({"BERT, 1296951497", "VIT, -1197200801"})
  void allVectorWidthsGiveTheSameBits(Style style, int hash) {
    assertThat(
            Arrays.hashCode(
                gradient(pass(transformer(style), 1), sequences(37, 4), sequences(1, 1))))
        .isEqualTo(hash);
  }

  @Test
  void layersOfOtherWidthsAreRefused() {
    List<LoraLinear> block = Collections.nCopies(6, linear(WIDTH, HIDDEN));
    List<LayerNorm> norms =
        Collections.nCopies(3, new LayerNorm(randomFloats(WIDTH, 1), randomFloats(WIDTH, 1), 1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Transformer(Style.VIT, 2, block, norms));
  }

  private float[] gradient(
      TransformerPass pass, List<float[]> sequences, List<float[]> gradOutputs) {
    float[] gradient = new float[adapters.length];
    pass.forward(sequences);
    pass.backward(gradOutputs, gradient);
    return gradient;
  }

  private static TransformerPass pass(Transformer layers, int threads) {
    return new TransformerPass(layers, new ReverseOrderThreads(threads));
  }

  private Transformer transformer(Style style) {
    List<LoraLinear> linear =
        IntStream.range(0, 12)
            .mapToObj(i -> linear(i % 6 == 5 ? HIDDEN : WIDTH, i % 6 == 4 ? HIDDEN : WIDTH))
            .toList();
    List<LayerNorm> norms =
        IntStream.range(0, 5)
            .mapToObj(i -> new LayerNorm(randomFloats(WIDTH, 2), randomFloats(WIDTH, 0.2f), 1e-6f))
            .toList();
    Transformer layers = new Transformer(style, style == Style.BERT ? 4 : 2, linear, norms);
    adapters = randomFloats(Collections.max(factorStarts), 0.1f);
    layers.setAdapters(adapters, new ReverseOrderThreads(1));
    return layers;
  }

  private LoraLinear linear(int inputs, int outputs) {
    int offset = Collections.max(factorStarts);
    factorStarts.add(offset + LoraLinear.RANK * inputs);
    factorStarts.add(offset + LoraLinear.RANK * (inputs + outputs));
    return new LoraLinear(
        randomFloats(inputs * outputs, 0.1f),
        randomFloats(outputs, 0.1f),
        randomFloats(outputs, 2),
        offset,
        FloatBuffer::allocate);
  }

  private List<float[]> sequences(int... tokens) {
    return IntStream.of(tokens).mapToObj(count -> randomFloats(count * WIDTH, 1)).toList();
  }

  private float[] randomFloats(int length, float bound) {
    float[] floats = new float[length];
    for (int i = 0; i < length; i++) {
      floats[i] = (2 * random.nextFloat() - 1) * bound;
    }
    return floats;
  }

  private static double dot(float[] x, float[] y) {
    return IntStream.range(0, x.length).mapToDouble(i -> (double) x[i] * y[i]).sum();
  }
}
