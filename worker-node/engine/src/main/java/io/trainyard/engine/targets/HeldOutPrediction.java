package io.trainyard.engine.targets;

import io.trainyard.data.item.Split;
import io.trainyard.engine.vectors.Vectors;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The answer for an item from a network that did not learn it.
 *
 * @param index the position of the item in its split
 * @param label the values of its label
 * @param outputs the {@link Target#outputSize} numbers
 * @param fold which of the model's networks has answered, from 0; 0 for a test item that stays
 *     apart, which their mean has answered
 * @param memberOutputs those of the network and of each kind of trees, whose weighted mean the answer is;
 *     empty without trees
 */
@SuppressWarnings("ArrayRecordComponent") // Answers are many, and are never compared.
public record HeldOutPrediction(
    Split split, long index, double[] label, float[] outputs, int fold, List<float[]> memberOutputs) {
  public HeldOutPrediction(Split split, long index, double[] label, float[] outputs, int fold) {
    this(split, index, label, outputs, fold, List.of());
  }

  /** An answer of the only network, or of the mean of all. */
  public HeldOutPrediction(Split split, long index, double[] label, float[] outputs) {
    this(split, index, label, outputs, 0);
  }

  /** Of the answers of all folds for one item. */
  public static HeldOutPrediction mean(List<HeldOutPrediction> foldPredictions) {
    HeldOutPrediction first = foldPredictions.get(0);
    return first.withOutputs(
        Vectors.mean(foldPredictions.stream().map(HeldOutPrediction::outputs).toList()),
        IntStream.range(0, first.memberOutputs.size())
            .mapToObj(
                i -> Vectors.mean(foldPredictions.stream().map(prediction -> prediction.memberOutputs.get(i)).toList()))
            .toList());
  }

  public ItemPosition position() {
    return new ItemPosition(split, index);
  }

  public HeldOutPrediction withOutputs(float[] newOutputs, List<float[]> newMemberOutputs) {
    return new HeldOutPrediction(split, index, label, newOutputs, fold, newMemberOutputs);
  }
}
