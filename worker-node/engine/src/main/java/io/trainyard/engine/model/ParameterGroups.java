package io.trainyard.engine.model;

import io.trainyard.engine.dl4j.Dl4jModel;
import io.trainyard.simd.optimizer.OptimizerStep.Group;
import java.util.ArrayList;
import java.util.List;
import org.deeplearning4j.nn.updater.UpdaterBlock;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.learning.config.IUpdater;

/**
 * The optimizer's parameter groups: ranges of the flat parameters, each with its own factor of the
 * learning rate. They are read from DL4J only at the first training step, because that allocates
 * the optimizer's state.
 */
final class ParameterGroups {
  private final Dl4jModel network;
  private final double configuredRate;
  private @Nullable List<Group> groups;

  /** The configured rate is the learning rate from which the network's configuration was made. */
  ParameterGroups(Dl4jModel network, double configuredRate) {
    this.network = network;
    this.configuredRate = configuredRate;
  }

  List<Group> all() {
    if (groups == null) {
      List<Group> all = new ArrayList<>();
      int trained = 0;
      for (UpdaterBlock block : blocks()) {
        all.add(group(block, trained));
        trained += all.getLast().size();
      }
      groups = List.copyOf(all);
    }
    return groups;
  }

  /**
   * Sets the rate of DL4J's optimizer. DL4J's own method would rebuild the optimizer, and would
   * miss the layer inside LastTimeStep.
   */
  void setDl4jRate(double learningRate) {
    List<Group> known = all();
    List<UpdaterBlock> blocks = blocks();
    for (int i = 0; i < known.size(); i++) {
      updater(blocks.get(i)).setLrAndSchedule(learningRate * known.get(i).rateFactor(), null);
    }
  }

  private Group group(UpdaterBlock block, int trainedBefore) {
    // Rounding to a float gives the same factor if the network resumes at another learning rate.
    return new Group(
        Math.toIntExact(block.getParamOffsetStart()),
        Math.toIntExact(block.getParamOffsetEnd()),
        (float) (updater(block).getLearningRate(0, 0) / configuredRate),
        Math.toIntExact(block.getParamOffsetStart()) - trainedBefore);
  }

  /** Running statistics and frozen filters have no state, and are in no group. */
  private List<UpdaterBlock> blocks() {
    return network.updater().getUpdaterBlocks().stream()
        .filter(block -> block.getUpdaterViewOffsetEnd() > block.getUpdaterViewOffsetStart())
        .toList();
  }

  private static IUpdater updater(UpdaterBlock block) {
    return block.getGradientUpdater().getConfig();
  }
}
