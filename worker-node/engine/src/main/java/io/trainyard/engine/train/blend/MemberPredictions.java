package io.trainyard.engine.train.blend;

import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.trees.TreeEnsemble;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How a network and its trees answer an item that none of them has learned.
 *
 * @param target the right answer
 * @param boosted for each of the {@link #counts}, as far as they are needed
 */
@SuppressWarnings("ArrayRecordComponent") // Answers are never compared.
record MemberPredictions(
    HeldOutPrediction ofNetwork, float[] target, float[][] boosted, float[] forest) {
  static final int STAGES = 7;

  /** From one stage to the next. */
  private static final double GROWTH = 1.6;

  /** The counts of boosted trees from which one is chosen; the last is that of all. */
  static int[] counts(TreeEnsemble boosted) {
    return IntStream.range(0, STAGES)
        .map(stage -> (int) Math.ceil(boosted.treeCount() / StrictMath.pow(GROWTH, STAGES - 1 - stage)))
        .toArray();
  }

  /** Those of the network, the boosted trees and the forest. */
  List<float[]> at(int stage) {
    return List.of(ofNetwork.outputs(), boosted[stage], forest);
  }

  HeldOutPrediction mixed(BlendWeights choice) {
    List<float[]> members = at(choice.stage());
    float[] weights = choice.weights();
    float[] mean = new float[target.length];
    for (int member = 0; member < weights.length; member++) {
      for (int i = 0; i < mean.length; i++) {
        mean[i] += weights[member] * members.get(member)[i];
      }
    }
    return ofNetwork.withOutputs(mean, members);
  }
}
