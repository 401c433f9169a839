package io.trainyard.engine.extension.trees.blend;

import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The predictions of the three members of a blend (network, boosted trees and random forest) for an
 * item that none of them was trained on.
 *
 * @param target the output that would be exactly right
 * @param boosted the prediction of the boosted trees at each stage that is needed
 */
@SuppressWarnings("ArrayRecordComponent") // Predictions are never compared.
record MemberPredictions(
    HeldOutPrediction ofNetwork, float[] target, float[][] boosted, float[] forest) {
  /** A stage is a candidate for the number of boosted trees to keep. */
  static final int STAGES = 7;

  /** Each stage has this many times the trees of the stage before. */
  private static final double GROWTH = 1.6;

  /** Returns the number of boosted trees at each stage. The last stage has all trees. */
  static int[] counts(TreeEnsemble boosted) {
    return IntStream.range(0, STAGES)
        .map(stage ->
            (int) Math.ceil(boosted.treeCount() / StrictMath.pow(GROWTH, STAGES - 1 - stage)))
        .toArray();
  }

  /** Returns the predictions of the network, the boosted trees and the forest, in this order. */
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
