package io.trainyard.simd;

/** The largest value of each feature of a sequence that is ordered by feature, then by step. */
final class GlobalMaxPool1dLayer implements Layer {
  private final int features;
  private final int steps;
  private final Matrix output = new Matrix();
  private final Matrix inputError = new Matrix();
  private Matrix input = new Matrix();

  GlobalMaxPool1dLayer(int features, int steps) {
    this.features = features;
    this.steps = steps;
  }

  @Override
  public int outputSize() {
    return features;
  }

  @Override
  public long heapFloats(int items) {
    return (long) items * features * (steps + 1);
  }

  @Override
  public Matrix forward(Matrix in, Pass pass) {
    input = in;
    output.reserve(pass.batchSize(), features);
    for (int item = 0; item < pass.batchSize(); item++) {
      for (int feature = 0; feature < features; feature++) {
        output.row(item)[feature] = in.row(item)[peak(in.row(item), feature)];
      }
    }
    return output;
  }

  @Override
  public Matrix backward(Matrix error, Pass pass, GradientReceiver gradient) {
    inputError.clear(pass.batchSize(), features * steps);
    for (int item = 0; item < pass.batchSize(); item++) {
      for (int feature = 0; feature < features; feature++) {
        inputError.row(item)[peak(input.row(pass.forwardRow(item)), feature)] =
            error.row(item)[feature];
      }
    }
    return inputError;
  }

  private int peak(float[] sequence, int feature) {
    int best = feature * steps;
    for (int at = best + 1; at < (feature + 1) * steps; at++) {
      if (sequence[at] > sequence[best]) {
        best = at;
      }
    }
    return best;
  }
}
