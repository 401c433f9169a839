package io.trainyard.engine.targets;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a model stores so that its answers say how sure they are.
 *
 * @param temperature see {@link TemperatureScaling}; null unless the answers are those of classes
 * @param margin see {@link EvaluationResult#margin()}; null if they have no range
 * @param tags one for each tag; null for other labels
 * @param shift is added to the answer, so that expected values add up; null for other answers
 */
public record Calibration(
    @Nullable Double temperature,
    @Nullable Double margin,
    @Nullable List<PlattScaling> tags,
    @Nullable Double shift) {

  public static final Calibration NONE =
      new Calibration(/* temperature= */ null, /* margin= */ null, /* tags= */ null);

  public Calibration(
      @Nullable Double temperature, @Nullable Double margin, @Nullable List<PlattScaling> tags) {
    this(temperature, margin, tags, null);
  }

  /** Turns the mean answer of the networks into that of the model. */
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
    return predictions.stream().map(item -> item.withOutputs(apply(item.outputs()), List.of())).toList();
  }

  public PlattScaling plattScaling(int tag) {
    return tags == null ? PlattScaling.NONE : tags.get(tag);
  }
}
