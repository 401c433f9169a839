package io.trainyard.engine.model;

import io.trainyard.simd.optimizer.OptimizerStep.Group;
import java.util.List;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.nn.updater.UpdaterBlock;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.learning.config.IUpdater;

/**
 * The optimizer's parameter groups: ranges of the flat parameters, each with its own factor of the
 * learning rate. They are read from DL4J only at the first training step, because that allocates
 * the optimizer's state.
 */
final class ParameterGroups {
  private final MultiLayerNetwork network;
  private final double configuredRate;
  private @Nullable List<Group> groups;

  /** The configured rate is the learning rate from which the network's configuration was made. */
  ParameterGroups(MultiLayerNetwork network, double configuredRate) {
    this.network = network;
    this.configuredRate = configuredRate;
  }

  List<Group> all() {
    if (groups == null) {
      groups = blocks().stream().map(this::group).toList();
    }
    return groups;
  }

  /**
   * Sets the rate of DL4J's optimizer. DL4J's own method would rebuild the optimizer, and would
   * miss the layer inside LastTimeStep.
   */
  void setDl4jRate(double learningRate) {
    List<Group> known = all();
    for (int i = 0; i < known.size(); i++) {
      updater(blocks().get(i)).setLrAndSchedule(learningRate * known.get(i).rateFactor(), null);
    }
  }

  private Group group(UpdaterBlock block) {
    // Rounding to a float gives the same factor if the network resumes at another learning rate.
    return new Group(
        Math.toIntExact(block.getParamOffsetStart()),
        Math.toIntExact(block.getParamOffsetEnd()),
        (float) (updater(block).getLearningRate(0, 0) / configuredRate));
  }

  private List<UpdaterBlock> blocks() {
    return ((BaseMultiLayerUpdater<?>) network.getUpdater()).getUpdaterBlocks();
  }

  private static IUpdater updater(UpdaterBlock block) {
    return block.getGradientUpdater().getConfig();
  }
}
