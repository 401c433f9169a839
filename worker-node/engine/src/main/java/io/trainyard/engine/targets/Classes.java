package io.trainyard.engine.targets;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.Arrays;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;

/** One of several classes. The answer is a probability for each, and the loss the cross-entropy. */
public record Classes(int count) implements Target {
  @Override
  public int outputs() {
    return count;
  }

  @Override
  public ScoreMetric metric() {
    return ScoreMetric.ACCURACY;
  }

  @Override
  public OutputLayer.Builder outputLayer() {
    return new OutputLayer.Builder(LossFunction.MCXENT)
        .nOut(count)
        .weightInit(WeightInit.XAVIER)
        .activation(Activation.SOFTMAX);
  }

  @Override
  public void encode(Batch batch, float[] answers) {
    Arrays.fill(answers, 0, batch.items() * count, 0);
    for (int item = 0; item < batch.items(); item++) {
      answers[item * count + batch.labels()[item]] = 1;
    }
  }

  @Override
  public Evaluator newEvaluator() {
    return new ClassEvaluator(count);
  }
}
