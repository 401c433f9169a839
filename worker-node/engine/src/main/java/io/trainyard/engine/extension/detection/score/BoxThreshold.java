package io.trainyard.engine.extension.detection.score;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Chooses the probability from which a detector reports a box. */
public final class BoxThreshold {
  /** The threshold of a model for which none was fitted. */
  public static final double DEFAULT = 0.4;

  private static final int STEPS = 100;
  private static final int LOWEST = 5;
  private static final int HIGHEST = 95;

  /** The F1 is averaged over this many steps to each side, because its peaks are mostly noise. */
  private static final int SMOOTHING = 4;

  private BoxThreshold() {}

  public static double of(Calibration calibration) {
    return Objects.requireNonNullElse(calibration.boxThreshold(), DEFAULT);
  }

  /**
   * Returns the threshold with the best F1 at an IoU of 0.5, with two digits. It is fitted on the
   * validation items unless there are none. With few objects, it stays near {@link #DEFAULT}.
   */
  public static double fit(List<HeldOutPrediction> heldOut, int classes) {
    List<HeldOutPrediction> validation =
        heldOut.stream().filter(item -> item.split() == Split.VALIDATION).toList();
    List<MatchedPicture> pictures =
        (validation.isEmpty() ? heldOut : validation).stream().map(MatchedPicture::of).toList();
    int objects = pictures.stream().mapToInt(MatchedPicture::objects).sum();
    if (objects == 0) {
      return DEFAULT;
    }
    double[] f1 = f1AtEachStep(pictures, objects);
    // Moving the threshold by a quarter has to gain as much as finding one more object.
    ToDoubleFunction<Integer> merit =
        step ->
            Arrays.stream(f1, step - SMOOTHING, step + SMOOTHING + 1).average().orElseThrow()
                - 2 * Math.abs((double) step / STEPS - DEFAULT) / objects;
    List<Integer> steps = IntStream.rangeClosed(LOWEST, HIGHEST).boxed().toList();
    return (double) Collections.max(steps, Comparator.comparingDouble(merit)) / STEPS;
  }

  private static double[] f1AtEachStep(List<MatchedPicture> pictures, int objects) {
    double[] f1 = new double[STEPS];
    for (int step = 0; step < STEPS; step++) {
      double threshold = (double) step / STEPS;
      List<MatchedPicture> kept = pictures.stream().map(all -> all.from(threshold)).toList();
      int found = kept.stream().mapToInt(MatchedPicture::found).sum();
      int invented = kept.stream().mapToInt(MatchedPicture::invented).sum();
      f1[step] = 2.0 * found / (objects + found + invented);
    }
    return f1;
  }
}
