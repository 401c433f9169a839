package io.trainyard.simd.optimizer;

import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.Elementwise;
import io.trainyard.simd.Matrix;
import io.trainyard.simd.ParameterUpdate;
import io.trainyard.simd.Splitter;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The update for gradient clipping and {@link Muon}. They need the whole gradient, so the update
 * follows the backward pass instead of being fused with it. Not thread-safe.
 */
public final class WholeGradientUpdate {
  private static final int BLOCK = 4096;

  /** Muon's matrices take about five times their weight. Beyond this sum, they are not kept. */
  private static final long MAX_KEPT_WEIGHTS = 1 << 20;

  private final Settings settings;
  private final Splitter splitter;
  private final Map<ParameterTensor, Muon> kept = new HashMap<>();

  /**
   * What the update needs besides the settings of a step.
   *
   * @param tensors all parameters that are trained
   * @param maxNorm a batch's mean gradient is scaled down to this norm; 0 for no clipping
   */
  public record Settings(List<ParameterTensor> tensors, double maxNorm) {
    public boolean needsWholeGradient() {
      return maxNorm > 0
          || tensors.stream().anyMatch(tensor -> tensor.update() != ParameterTensor.Update.RULE);
    }

    /** Returns the factor of a gradient that has this norm. */
    public double clipFactor(double norm) {
      return maxNorm > 0 && norm > maxNorm ? maxNorm / norm : 1;
    }
  }

  public WholeGradientUpdate(Settings settings, Splitter splitter) {
    this.settings = settings;
    this.splitter = splitter;
    long weights = 0;
    for (ParameterTensor tensor : settings.tensors) {
      if (tensor.update() != ParameterTensor.Update.RULE
          && weights + tensor.size() <= MAX_KEPT_WEIGHTS) {
        weights += tensor.size();
        kept.put(tensor, new Muon(tensor, splitter));
      }
    }
  }

  /**
   * The gradient is the sum over the batch, at the indexes of the parameters.
   *
   * @param ruleFactor multiplies the rate of the parameters that Muon does not train
   */
  public void apply(
      FloatBuffer parameters,
      FloatBuffer state,
      FloatBuffer gradient,
      OptimizerStep unclipped,
      double ruleFactor,
      int batchSize) {
    OptimizerStep step =
        settings.maxNorm > 0
            ? unclipped.scaled(
                settings.clipFactor(norm(gradient) * unclipped.batchWeight() / batchSize))
            : unclipped;
    ParameterUpdate rule =
        new ParameterUpdate(parameters, state, step.withRateTimes(ruleFactor), batchSize);
    for (ParameterTensor tensor : settings.tensors) {
      if (tensor.update() == ParameterTensor.Update.RULE) {
        splitter.split(
            tensor.size(), BLOCK, 6, (from, to) -> applyRule(rule, tensor, gradient, from, to));
      } else {
        Objects.requireNonNullElseGet(kept.get(tensor), () -> new Muon(tensor, splitter))
            .update(parameters, state, gradient, step, batchSize);
      }
    }
  }

  private static void applyRule(
      ParameterUpdate rule, ParameterTensor tensor, FloatBuffer gradient, int from, int to) {
    float[] block = new float[Math.min(BLOCK, to - from)];
    for (int at = from; at < to; at += BLOCK) {
      int length = Math.min(BLOCK, to - at);
      gradient.get(tensor.first() + at, block, 0, length);
      rule.accept(tensor.first() + at, block, 0, length, tensor.decays());
    }
  }

  private double norm(FloatBuffer gradient) {
    float[] block = new float[BLOCK];
    float[] squares = new float[BLOCK];
    for (ParameterTensor tensor : settings.tensors) {
      for (int at = 0; at < tensor.size(); at += BLOCK) {
        int length = Math.min(BLOCK, tensor.size() - at);
        gradient.get(tensor.first() + at, block, 0, length);
        Arrays.fill(block, length, Matrix.roundUp(length, LANES), 0);
        Elementwise.multiplyAdd(block, block, squares, squares, length);
      }
    }
    double sum = 0;
    for (float square : squares) {
      sum += square;
    }
    return Math.sqrt(sum);
  }
}
