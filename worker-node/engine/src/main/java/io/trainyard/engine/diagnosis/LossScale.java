package io.trainyard.engine.diagnosis;

import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.engine.model.ClassWeights;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The range of a training's loss.
 *
 * @param perfect the loss of the right answers, which label smoothing raises above 0
 * @param guessing the loss of the best answer that ignores the input. With rare classes or tags, it
 *     is far below {@link Target#baselineLoss}
 */
record LossScale(double perfect, double guessing) {
  /** If nearly all labels are equal, guessing is as good as knowing, which gives no scale. */
  private static final double MIN_SPAN = 1e-3;

  private static final int ITEMS = 2000;

  /** Measures it on the labels of the first training items. */
  static LossScale of(TrainingJob job) throws IOException {
    Target target = job.layout().target();
    if (target.metric() == ScoreMetric.MAP50) {
      // No constant answer finds an object.
      return new LossScale(0, target.baselineLoss());
    }
    Batch labels = new Batch(ITEMS, new int[0]);
    try (BatchLoader items = job.training().inOrder()) {
      items.next(labels);
    }
    int size = target.outputSize();
    float[] targets = new float[labels.items() * size];
    target.encodeTargets(labels, targets);
    // A regression predicts the mean with an output of 0.
    boolean probabilities = target.metric().isShare();
    float[] guess = new float[size];
    for (int i = 0; probabilities && i < targets.length; i++) {
      guess[i % size] += targets[i] / labels.items();
    }
    double perfect =
        probabilities ? target.lossAndGradient(labels, 0, 1, Arrays.copyOf(targets, size)) : 0;
    double guessing =
        IntStream.range(0, labels.items())
            .mapToDouble(item -> target.lossAndGradient(labels, item, 1, guess.clone()))
            .average()
            .orElse(0);
    boolean balanced = ClassWeights.isBalancingRequested(job.layout(), job.hyperparameters());
    return new LossScale(
        perfect, balanced || guessing < perfect + MIN_SPAN ? target.baselineLoss() : guessing);
  }

  /** Returns 1 for the loss of guessing, and 0 for that of the right answers. */
  double unlearned(double loss) {
    return (loss - perfect) / (guessing - perfect);
  }

  int percentOfGuessing(double loss) {
    return (int) Math.round(100 * loss / guessing);
  }
}
