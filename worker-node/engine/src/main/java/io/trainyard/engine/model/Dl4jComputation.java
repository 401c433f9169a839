package io.trainyard.engine.model;

import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.Dl4jTweedieLoss;
import io.trainyard.engine.targets.Target;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.nn.conf.layers.BaseOutputLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.optimize.api.BaseTrainingListener;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Computes with DL4J's own layers. It is the reference for tests, and the fallback where {@link
 * SimdComputation} cannot run. It is several times slower, and its Adam does not correct for a
 * batch that is only a shard.
 */
final class Dl4jComputation implements Computation {
  /** DL4J returns no outputs from a step. A score takes another forward pass, so it is rare. */
  private static final int SCORE_INTERVAL = 10;

  private final MultiLayerNetwork network;
  private final ParameterStore store;
  private final ParameterGroups groups;
  private final Target target;
  private final NativeBatchArrays arrays;
  private float @Nullable [] appliedClassWeights;
  private double batchWeight = 1;

  Dl4jComputation(MultiLayerNetwork network, NetworkLayout layout, double learningRate) {
    this.groups = new ParameterGroups(network, learningRate);
    this.network = network;
    this.store = new ParameterStore(network, /* fast= */ false);
    this.target = layout.target();
    this.arrays = new NativeBatchArrays(layout);
    target.deviance().ifPresent(loss -> outputLayer().setLossFn(new Dl4jTweedieLoss(loss)));
    network.setListeners(new GradientScaler());
  }

  /** Scales the gradient between DL4J's backward pass and its optimizer. */
  private final class GradientScaler extends BaseTrainingListener {
    @Override
    public void onGradientCalculation(Model model) {
      if (batchWeight != 1) {
        network.getFlattenedGradients().muli(batchWeight);
      }
    }
  }

  private BaseOutputLayer outputLayer() {
    return (BaseOutputLayer) network.getOutputLayer().conf().getLayer();
  }

  @Override
  public ParameterStore parameterStore() {
    return store;
  }

  @Override
  public float[] predict(Batch batch) {
    return network.output(arrays.features(batch), false).dup('c').data().asFloat();
  }

  @Override
  public StepResult trainStep(Batch batch, StepSettings settings) {
    float[] classWeights = settings.classWeights();
    if (classWeights != null
        && classWeights != appliedClassWeights
        && target instanceof ClassificationTarget classes) {
      outputLayer().setLossFn(classes.weightedLoss(classWeights));
      appliedClassWeights = classWeights;
    }
    groups.setDl4jRate(settings.learningRate());
    batchWeight = settings.batchWeight();
    boolean scored = network.getIterationCount() % SCORE_INTERVAL == 0;
    Score score = scored ? target.score(batch, predict(batch)) : null;
    // DL4J's loss includes the weight decay's penalty, which no loss that users see does.
    double penalty = network.calcRegularizationScore(true);
    Nd4j.getRandom().setSeed(settings.seed());
    network.fit(arrays.features(batch), arrays.targets(batch));
    return new StepResult(network.score() - penalty, score);
  }

  @Override
  public void release() {
    arrays.release();
  }
}
