package io.trainyard.engine.targets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nd4j.linalg.activations.impl.ActivationSoftmax;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.lossfunctions.impl.LossMCXENT;

class MeasuringLossTest {
  private final INDArray labels = Nd4j.createFromArray(new float[][] {{1, 0}, {0, 1}, {0, 1}});
  private final INDArray answers = Nd4j.createFromArray(new float[][] {{2, 1}, {3, 1}, {0, 4}});
  private final MeasuringLoss loss = new MeasuringLoss(null);

  @Test
  void measuresTheShareOfCorrectAnswersWithoutChangingTheLoss() {
    assertThat(loss.accuracy()).isNaN();

    double score = score(loss);

    assertThat(loss.accuracy()).isEqualTo(2 / 3.0);
    assertThat(score).isEqualTo(score(new LossMCXENT()));
  }

  private double score(LossMCXENT of) {
    return of.computeScore(labels, answers.dup(), new ActivationSoftmax(), null, true);
  }
}
