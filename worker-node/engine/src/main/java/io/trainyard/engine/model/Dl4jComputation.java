package io.trainyard.engine.model;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.dl4j.Dl4jLayerOutputs;
import io.trainyard.engine.dl4j.Dl4jModel;
import io.trainyard.engine.dl4j.Dl4jUpdate;
import io.trainyard.engine.network.LayerMemory;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.engine.probe.LayerObserver;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.engine.probe.ProbeSize;
import io.trainyard.engine.targets.Target;
import io.trainyard.simd.featuremap.BatchStatistics;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.deeplearning4j.nn.conf.layers.BaseOutputLayer;
import org.deeplearning4j.nn.conf.layers.BatchNormalization;
import org.deeplearning4j.nn.conf.layers.LossLayer;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.indexing.NDArrayIndex;

/**
 * Computes with DL4J's own layers. It is the reference for tests, and the fallback where {@link
 * SimdComputation} cannot run. It is several times slower, and its Adam does not correct for a
 * batch that is only a shard.
 */
final class Dl4jComputation implements Computation {
  /** DL4J returns no outputs from a step. A score takes another forward pass, so it is rare. */
  private static final int SCORE_INTERVAL = 10;

  private final Dl4jModel network;
  private final NetworkLayout layout;
  private final Dl4jLayerOutputs layerOutputs;
  private final ParameterStore store;
  private final ParameterGroups groups;
  private final Target target;
  private final NativeBatchArrays arrays;
  private final Dl4jUpdate update;
  private final double weightDecay;
  private final int normalizedItems;
  private float @Nullable [] appliedClassWeights;

  Dl4jComputation(Dl4jModel network, NetworkLayout layout, Hyperparameters settings) {
    this.network = network;
    this.layout = layout;
    this.layerOutputs =
        new Dl4jLayerOutputs(
            layout.description(), NetworkConfiguration.of(layout, settings).settings(), network);
    this.groups = new ParameterGroups(network, settings.learningRate());
    this.store = new ParameterStore(network, /* fast= */ false);
    this.target = layout.target();
    this.arrays = new NativeBatchArrays(layout);
    this.update = new Dl4jUpdate(network, NetworkConfiguration.update(layout, settings));
    this.weightDecay = settings.get(HyperparameterCatalog.WEIGHT_DECAY, layout.model());
    this.normalizedItems =
        layout.description().has(LayerSpec.BatchNorm.class)
            ? LayerMemory.normalizedItems(layout.description())
            : Hyperparameters.LARGEST_BATCH;
    for (var layer : network.layers()) {
      if (layer.conf().getLayer() instanceof BatchNormalization norm) {
        norm.setDecay(0);
      } else if (layer.conf().getLayer() instanceof LossLayer last) {
        target.dl4jLoss().ifPresent(last::setLossFn);
      } else if (layer.conf().getLayer() instanceof BaseOutputLayer last) {
        target.dl4jLoss().ifPresent(last::setLossFn);
      }
    }
  }

  @Override
  public ParameterStore parameterStore() {
    return store;
  }

  @Override
  public List<OptimizerStep.Group> parameterGroups() {
    return groups.all();
  }

  @Override
  public float[] predict(Batch batch) {
    float[] outputs = network.output(arrays.features(batch)).dup('c').data().asFloat();
    // DL4J applies the activation only in a dense output layer.
    for (int item = 0; layout.description().output().isPicture() && item < batch.items(); item++) {
      target.activate(outputs, item * target.outputSize());
    }
    return outputs;
  }

  @Override
  public void measure(Batch items, float @Nullable [] classWeights, LayerProbe probe) {
    applyClassWeights(classWeights);
    INDArray features = arrays.features(items);
    // The outputs of a very large network would fill the native memory until the next collection.
    if (!ProbeSize.of(layout.description(), items.items()).fuses()) {
      layerOutputs.observe(features, /* training= */ true, probe);
    }
    backpropagate(features, arrays.targets(items), items.items(), network.iteration());
    probe.addGradient(
        ParameterStore.of(Objects.requireNonNull(network.gradients())).buffer(), items.items());
  }

  private void applyClassWeights(float @Nullable [] classWeights) {
    if (classWeights != null && !Arrays.equals(classWeights, appliedClassWeights)) {
      target.weightedLoss(classWeights).ifPresent(loss -> network.outputLayer().setLossFn(loss));
      appliedClassWeights = classWeights;
    }
  }

  @Override
  public StepResult trainStep(Batch batch, StepSettings settings) {
    StepResult result = gradient(batch, settings, network.iteration());
    update.apply(
        new Dl4jUpdate.Step(
            settings.learningRate(), weightDecay, groups.all(), settings.batchWeight()),
        batch.items());
    network.setIteration(network.iteration() + 1);
    return result;
  }

  @Override
  public StepResult addGradient(Batch batch, StepSettings settings, FloatArray sum) {
    StepResult result = gradient(batch, settings, STATISTICS_ITERATION);
    sum.add(ParameterStore.of(Objects.requireNonNull(network.gradients())));
    return result;
  }

  private StepResult gradient(Batch batch, StepSettings settings, long iteration) {
    applyClassWeights(settings.classWeights());
    // This also makes DL4J allocate its gradient.
    groups.setDl4jRate(settings.learningRate());
    Score score = iteration % SCORE_INTERVAL == 0 ? target.score(batch, predict(batch)) : null;
    Nd4j.getRandom().setSeed(settings.seed());
    INDArray features = arrays.features(batch);
    return new StepResult(
        backpropagate(features, arrays.targets(batch), batch.items(), iteration), score);
  }

  /** Sums the gradients of the same groups of items in which the fast path applies batch norm. */
  private double backpropagate(INDArray features, INDArray targets, int items, long iteration) {
    int[] starts = BatchStatistics.groups(items, normalizedItems);
    int count = starts.length - 1;
    if (count == 1) {
      return backpropagateGroup(features, targets, iteration);
    }
    INDArray gradient = Objects.requireNonNull(network.gradients());
    double loss = 0;
    try (INDArray sum = Nd4j.zerosLike(gradient)) {
      for (int i = 0; i < count; i++) {
        var rows = NDArrayIndex.interval(starts[i], starts[i + 1]);
        loss +=
            (starts[i + 1] - starts[i])
                * backpropagateGroup(
                    features.get(rows).dup('c'), targets.get(rows).dup('c'), iteration * count + i);
        sum.addi(gradient);
      }
      gradient.assign(sum);
    }
    return loss / items;
  }

  private double backpropagateGroup(INDArray features, INDArray targets, long earlierGroups) {
    double loss = network.backpropagate(features, targets);
    for (NetworkLayer layer : layout.description().allLayers().toList()) {
      layer
          .parameter("mean")
          .ifPresent(mean -> {
            INDArray change =
                Dl4jUpdate.range(
                    Objects.requireNonNull(network.gradients()), mean.offset(), 2 * mean.size());
            if (features.size(0) * layer.input().positions() > 1) {
              updateStatistics((int) mean.offset(), change.toFloatVector(), earlierGroups);
            }
            change.assign(0);
          });
    }
    return loss;
  }

  /**
   * With a decay of 0, DL4J's gradient of a running statistic is its distance from that of the
   * items.
   */
  private void updateStatistics(int first, float[] gradient, long earlierGroups) {
    FloatBuffer parameters = store.parameters().buffer();
    float[] means = new float[gradient.length / 2];
    float[] variances = new float[means.length];
    for (int i = 0, j = means.length; i < means.length; i++, j++) {
      means[i] = parameters.get(first + i) - gradient[i];
      variances[i] = (float) BatchStatistics.variance(parameters.get(first + j) - gradient[j]);
    }
    BatchStatistics.update(parameters, first, means, variances, earlierGroups);
  }

  void observe(Batch batch, LayerObserver observer) {
    layerOutputs.observe(arrays.features(batch), /* training= */ false, observer);
  }

  @Override
  public void release() {
    arrays.release();
  }
}
