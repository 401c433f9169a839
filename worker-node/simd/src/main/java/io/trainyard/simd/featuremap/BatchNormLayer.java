package io.trainyard.simd.featuremap;

import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.LayerParameters;
import io.trainyard.simd.Matrix;
import java.util.function.IntConsumer;

/**
 * Batch normalization (Ioffe and Szegedy, 2015) with an optional ReLU. The parameters are gamma,
 * beta, the running mean and the base-10 logarithm of the running standard deviation, each with one
 * value for each channel. DL4J reads a model file only in this form.
 *
 * <pre>
 * x̂         = (input - mean) / sqrt(variance + epsilon)
 * output    = relu(gamma * x̂ + beta)
 * g         = gradOutput, with zeros where the ReLU gave zero
 * gradBeta  = sum(g)
 * gradGamma = sum(g * x̂)
 * gradInput = gamma / sqrt(variance + epsilon) * (g - mean(g) - x̂ * mean(g * x̂))
 * </pre>
 *
 * <p>Training takes the mean and the variance over all pixels of the micro-batch (ghost batch
 * normalization), and moves the running ones towards them. Predictions use the running ones. The
 * sums of the items are added in order, so the number of threads changes no bit.
 */
public final class BatchNormLayer implements Layer {
  public static final float EPSILON = 1e-5f;

  private final LayerParameters parameters;
  private final FeatureMap map;
  private final int channels;
  private final BatchNormKernel kernel;
  private final float[] variance;
  private final Matrix itemSums = new Matrix();
  private final Matrix output = new Matrix();
  private Matrix input = new Matrix();

  public BatchNormLayer(LayerParameters parameters, FeatureMap map, boolean relu) {
    this.parameters = parameters;
    this.map = map;
    this.channels = map.channels();
    this.kernel = new BatchNormKernel(map, relu);
    this.variance = new float[channels];
  }

  @Override
  public int outputSize() {
    return map.pixels() == 1 ? channels : map.size();
  }

  @Override
  public int parameterCount() {
    return 4 * channels;
  }

  @Override
  public long heapFloats(int batchSize) {
    return batchSize * (map.size() + 2L * map.stride());
  }

  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    if (pass.training()) {
      measure(pass);
    } else {
      parameters.read(2 * channels, kernel.center, 0, channels);
      parameters.read(3 * channels, variance, 0, channels);
      for (int channel = 0; channel < channels; channel++) {
        variance[channel] = (float) BatchStatistics.variance(variance[channel]);
      }
    }
    parameters.read(0, kernel.scale, 0, channels);
    parameters.read(channels, kernel.beta, 0, channels);
    for (int channel = 0; channel < channels; channel++) {
      kernel.scale[channel] = (float) (kernel.scale[channel] / deviation(channel));
    }
    output.reserve(pass.batchSize(), map.size());
    pass.forEachItem(2L * map.size(), item -> kernel.normalize(in.row(item), output.row(item)));
    return output;
  }

  private void measure(Pass pass) {
    // Sums around one of the values lose no precision to a large mean.
    System.arraycopy(input.row(0), map.pixels() / 2 * map.stride(), kernel.center, 0, channels);
    double[] sums = sum(pass, item -> kernel.sumInput(input.row(item), itemSums.row(item)));
    double count = (double) pass.batchSize() * map.pixels();
    for (int channel = 0; channel < channels; channel++) {
      double offset = sums[channel] / count;
      kernel.center[channel] += (float) offset;
      variance[channel] =
          (float) Math.max(0, sums[map.stride() + channel] / count - offset * offset);
    }
    // A single item says nothing about the variance between items.
    if (pass.batchSize() > 1 || map.pixels() > 1) {
      BatchStatistics.update(
          parameters.buffer(),
          parameters.offset() + 2 * channels,
          kernel.center,
          variance,
          pass.position().earlierMicroBatches());
    }
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    double[] sums =
        sum(
            pass,
            item -> kernel.sumGradient(input.row(item), gradOutput.row(item), itemSums.row(item)));
    double count = (double) pass.batchSize() * map.pixels();
    float[] gradient = new float[2 * channels];
    for (int channel = 0; channel < channels; channel++) {
      double gradGamma = sums[map.stride() + channel] / deviation(channel);
      gradient[channel] = (float) gradGamma;
      gradient[channels + channel] = (float) sums[channel];
      kernel.gradSlope[channel] =
          (float) (-kernel.scale[channel] * gradGamma / count / deviation(channel));
      kernel.gradOffset[channel] = (float) (-kernel.scale[channel] * sums[channel] / count);
    }
    pass.forEachItem(
        2L * map.size(), item -> kernel.inputBackward(input.row(item), gradOutput.row(item)));
    receiver.accept(parameters.offset(), gradient, 0, gradient.length, false);
    return gradOutput;
  }

  private double[] sum(Pass pass, IntConsumer sumItem) {
    double[] sums = new double[2 * map.stride()];
    itemSums.reserve(pass.batchSize(), sums.length);
    pass.forEachItem(2L * map.size(), sumItem);
    for (int item = 0; item < pass.batchSize(); item++) {
      float[] row = itemSums.row(item);
      for (int i = 0; i < sums.length; i++) {
        sums[i] += row[i];
      }
    }
    return sums;
  }

  private double deviation(int channel) {
    return Math.sqrt(variance[channel] + EPSILON);
  }
}
