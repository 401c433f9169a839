package io.trainyard.engine.targets;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The corrections that a model applies to the outputs of its networks. They are fitted on held-out
 * predictions after the training.
 *
 * @param temperature the temperature of {@link TemperatureScaling}; null unless the model is a
 *     classifier
 * @param margin the half-width of the prediction interval, see {@link EvaluationResult#margin()};
 *     null unless the model is a regressor
 * @param tags the Platt scaling of each tag; null unless the model is multi-label
 * @param shift the bias correction that is added to a regression output, so that the predictions
 *     add up to the total of the labels; null if there is none
 * @param boxThreshold the lowest probability of a predicted box; null unless the model detects
 *     objects
 */
public record Calibration(
    @Nullable Double temperature,
    @Nullable Double margin,
    @Nullable List<PlattScaling> tags,
    @Nullable Double shift,
    @Nullable Double boxThreshold) {

  public static final Calibration NONE =
      Calibration.of(/* temperature= */ null, /* margin= */ null, /* tags= */ null);

  public static Calibration of(
      @Nullable Double temperature, @Nullable Double margin, @Nullable List<PlattScaling> tags) {
    return new Calibration(temperature, margin, tags, null, null);
  }

  /** Turns the mean outputs of the networks into the calibrated outputs of the model. */
  public float[] apply(float[] outputs) {
    if (shift != null) {
      return new float[] {outputs[0] + shift.floatValue()};
    }
    if (tags == null) {
      return temperature == null ? outputs : TemperatureScaling.apply(outputs, temperature);
    }
    float[] probabilities = new float[outputs.length];
    for (int tag = 0; tag < outputs.length; tag++) {
      probabilities[tag] = tags.get(tag).calibrated(outputs[tag]);
    }
    return probabilities;
  }

  public List<HeldOutPrediction> apply(List<HeldOutPrediction> predictions) {
    return predictions.stream()
        .map(item -> item.withOutputs(apply(item.outputs()), List.of()))
        .toList();
  }

  public PlattScaling plattScaling(int tag) {
    return tags == null ? PlattScaling.NONE : tags.get(tag);
  }
}
