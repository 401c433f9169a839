package io.trainyard.engine.model;

import io.trainyard.simd.optimizer.OptimizerStep.Group;
import java.util.List;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.nn.updater.UpdaterBlock;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.learning.config.IUpdater;

/**
 * The groups in which DL4J updates a network's parameters, each at a multiple of the learning rate.
 * Asks DL4J only when the network learns, because that allocates the optimizer's state.
 */
final class ParameterGroups {
  private final MultiLayerNetwork network;
  private final double configuredRate;
  private @Nullable List<Group> groups;

  /**
   * @param configuredRate the learning rate from which the network's configuration was made
   */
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

  /** DL4J's own method rebuilds the updater and misses the layer inside LastTimeStep. */
  void setDl4jRate(double learningRate) {
    List<Group> known = all();
    for (int i = 0; i < known.size(); i++) {
      updater(blocks().get(i)).setLrAndSchedule(learningRate * known.get(i).rateFactor(), null);
    }
  }

  private Group group(UpdaterBlock block) {
    // Without the last bits of the quotient, a network that resumes at another rate gets the same.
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
