package io.trainyard.simd.convolution;

/**
 * Computes convolution, pooling and ReLU of one item by their definitions, in double precision. The
 * input and the output have the shape (channels, height, width).
 *
 * @param first the index of its first parameter
 */
record ReferenceConv2d(Conv2dShape shape, int first) {
  double[] forward(float[] parameters, double[] input) {
    double[] output = new double[shape.outputSize()];
    for (int i = 0; i < output.length; i++) {
      output[i] =
          Math.max(
              0, sum(parameters, input, i / shape.windowCount(), argmax(parameters, input, i)));
    }
    return output;
  }

  /** Adds to the gradient of the parameters, and returns gradInput. */
  double[] backward(float[] parameters, double[] input, double[] gradOutput, double[] gradient) {
    double[] gradInput = new double[input.length];
    for (int i = 0; i < gradOutput.length; i++) {
      int filter = i / shape.windowCount();
      int start = argmax(parameters, input, i);
      if (sum(parameters, input, filter, start) > 0) {
        gradient[first + filter] += gradOutput[i];
        for (int k = 0, weight = first + shape.firstWeight(filter);
            k < 9 * shape.inChannels();
            k++) {
          gradient[weight + k] += gradOutput[i] * input[start + offset(k)];
          gradInput[start + offset(k)] += gradOutput[i] * parameters[weight + k];
        }
      }
    }
    return gradInput;
  }

  /** Returns the first pixel of the first patch with the largest sum. */
  private int argmax(float[] parameters, double[] input, int output) {
    int filter = output / shape.windowCount();
    int window = output % shape.windowCount();
    int corner = 2 * (window / shape.outWidth() * shape.width() + window % shape.outWidth());
    int best = corner;
    for (int start : new int[] {corner + 1, corner + shape.width(), corner + shape.width() + 1}) {
      if (sum(parameters, input, filter, start) > sum(parameters, input, filter, best)) {
        best = start;
      }
    }
    return best;
  }

  private double sum(float[] parameters, double[] input, int filter, int start) {
    double sum = parameters[first + filter];
    for (int k = 0; k < 9 * shape.inChannels(); k++) {
      sum += parameters[first + shape.firstWeight(filter) + k] * input[start + offset(k)];
    }
    return sum;
  }

  private int offset(int weight) {
    return (weight / 9 * shape.height() + weight / 3 % 3) * shape.width() + weight % 3;
  }
}
