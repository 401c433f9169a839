package io.trainyard.engine.dl4j;

import java.util.Objects;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.nn.conf.layers.BaseOutputLayer;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.optimize.solvers.BaseOptimizer;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.ndarray.INDArray;

/** DL4J's two kinds of network, which have few methods in common. */
public sealed interface Dl4jModel {
  Model model();

  default int iteration() {
    return BaseOptimizer.getIterationCount(model());
  }

  void setIteration(int iteration);

  default int epoch() {
    return BaseOptimizer.getEpochCount(model());
  }

  void setEpoch(int epoch);

  /** Returns the flat gradient, or null until the optimizer or a backward pass has allocated it. */
  default @Nullable INDArray gradients() {
    return model().getGradientsViewArray();
  }

  /** Returns the optimizer, or null if it was never allocated. */
  @Nullable BaseMultiLayerUpdater<?> updater(boolean allocate);

  default BaseMultiLayerUpdater<?> updater() {
    return Objects.requireNonNull(updater(true));
  }

  INDArray output(INDArray features);

  /**
   * Writes the gradient, summed over the items, and returns their mean loss. That is DL4J's score
   * without the penalty of weight decay, which no loss that users see includes.
   */
  double backpropagate(INDArray features, INDArray targets);

  BaseOutputLayer outputLayer();

  Layer[] layers();

  record Sequential(MultiLayerNetwork model) implements Dl4jModel {
    @Override
    public void setIteration(int iteration) {
      model.getLayerWiseConfigurations().setIterationCount(iteration);
    }

    @Override
    public void setEpoch(int epoch) {
      model.getLayerWiseConfigurations().setEpochCount(epoch);
    }

    @Override
    public @Nullable BaseMultiLayerUpdater<?> updater(boolean allocate) {
      return (BaseMultiLayerUpdater<?>) model.getUpdater(allocate);
    }

    @Override
    public INDArray output(INDArray features) {
      return model.output(features, false);
    }

    @Override
    public double backpropagate(INDArray features, INDArray targets) {
      model.setInput(features);
      model.setLabels(targets);
      model.computeGradientAndScore();
      return model.score() - model.calcRegularizationScore(true);
    }

    @Override
    public BaseOutputLayer outputLayer() {
      return (BaseOutputLayer) model.getOutputLayer().conf().getLayer();
    }

    @Override
    public Layer[] layers() {
      return model.getLayers();
    }
  }

  record Graph(ComputationGraph model) implements Dl4jModel {
    @Override
    public void setIteration(int iteration) {
      model.getConfiguration().setIterationCount(iteration);
    }

    @Override
    public void setEpoch(int epoch) {
      model.getConfiguration().setEpochCount(epoch);
    }

    @Override
    public @Nullable BaseMultiLayerUpdater<?> updater(boolean allocate) {
      return (BaseMultiLayerUpdater<?>) model.getUpdater(allocate);
    }

    @Override
    public INDArray output(INDArray features) {
      return model.outputSingle(false, features);
    }

    @Override
    public double backpropagate(INDArray features, INDArray targets) {
      model.setInputs(features);
      model.setLabels(targets);
      model.computeGradientAndScore();
      return model.score() - model.calcRegularizationScore(true);
    }

    @Override
    public BaseOutputLayer outputLayer() {
      return (BaseOutputLayer) model.getOutputLayer(0).conf().getLayer();
    }

    @Override
    public Layer[] layers() {
      return model.getLayers();
    }
  }
}
