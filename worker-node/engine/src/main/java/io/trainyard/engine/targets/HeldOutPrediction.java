package io.trainyard.engine.targets;

import io.trainyard.data.item.Split;
import io.trainyard.engine.vectors.Vectors;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The prediction for an item by a network that was not trained on it. With cross-validation, this
 * is an out-of-fold prediction.
 *
 * @param index the position of the item in its split
 * @param label the values of the item's label
 * @param outputs see {@link Target#prediction}
 * @param fold the index of the network that made the prediction; 0 for a test item that no network
 *     was trained on, which gets the mean of all networks
 * @param memberOutputs the outputs of the network and of each kind of trees, whose weighted mean is
 *     {@code outputs}; empty for a model without trees
 */
@SuppressWarnings("ArrayRecordComponent") // They are never compared.
public record HeldOutPrediction(
    Split split,
    long index,
    double[] label,
    float[] outputs,
    int fold,
    List<float[]> memberOutputs) {

  /** Creates a prediction of the only network, or of the mean of all networks. */
  public static HeldOutPrediction of(Split split, long index, double[] label, float[] outputs) {
    return new HeldOutPrediction(split, index, label, outputs, 0, List.of());
  }

  /** Averages the predictions of all folds for one item. */
  public static HeldOutPrediction mean(List<HeldOutPrediction> foldPredictions) {
    HeldOutPrediction first = foldPredictions.get(0);
    return first.withOutputs(
        Vectors.mean(foldPredictions.stream().map(HeldOutPrediction::outputs).toList()),
        IntStream.range(0, first.memberOutputs.size())
            .mapToObj(i ->
                Vectors.mean(
                    foldPredictions.stream()
                        .map(prediction -> prediction.memberOutputs.get(i))
                        .toList()))
            .toList());
  }

  public ItemPosition position() {
    return new ItemPosition(split, index);
  }

  public HeldOutPrediction withOutputs(float[] newOutputs, List<float[]> newMemberOutputs) {
    return new HeldOutPrediction(split, index, label, newOutputs, fold, newMemberOutputs);
  }
}
