package io.trainyard.engine.extension.detection;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.lossfunctions.impl.LossL2;

/** The {@link DetectionLoss} for DL4J's own layers. */
public final class Dl4jDetectionLoss extends LossL2 {
  private final BoxGrid grid;

  public Dl4jDetectionLoss(BoxGrid grid) {
    this.grid = grid;
  }

  @Override
  protected INDArray scoreArray(
      INDArray targets, INDArray logits, IActivation identity, INDArray mask) {
    float[] losses = new float[logits.rows()];
    compute(targets, logits, losses);
    return Nd4j.createFromArray(losses).reshape(losses.length, 1);
  }

  @Override
  public INDArray computeGradient(
      INDArray targets, INDArray logits, IActivation identity, INDArray mask) {
    return Nd4j.create(compute(targets, logits, new float[logits.rows()]));
  }

  /** Fills in the loss of each item, and returns its gradient. */
  private float[][] compute(INDArray targets, INDArray logits, float[] losses) {
    float[][] wanted = targets.toFloatMatrix();
    float[][] outputs = logits.toFloatMatrix();
    double weights =
        Arrays.stream(wanted)
            .flatMapToDouble(
                item -> IntStream.range(0, grid.distance(0, 0)).mapToDouble(i -> item[i]))
            .sum();
    for (int item = 0; item < outputs.length; item++) {
      grid.activate(outputs[item], 0);
      losses[item] =
          (float)
              DetectionLoss.withGradient(
                  grid, wanted[item], outputs[item], weights / wanted.length);
    }
    return outputs;
  }
}
