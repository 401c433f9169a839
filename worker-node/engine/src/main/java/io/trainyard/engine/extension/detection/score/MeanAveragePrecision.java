package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The mean average precision (mAP) as pycocotools computes it: with 101 recall points and at most
 * 100 boxes for each picture and class, over the classes that have objects. Not thread-safe.
 */
public final class MeanAveragePrecision {
  private static final int IOU_THRESHOLDS = 10;
  private static final double IOU_STEP = (0.95 - MatchedPicture.MIN_IOU) / (IOU_THRESHOLDS - 1);

  private final int classes;
  private final List<MatchedPicture> pictures = new ArrayList<>();

  public MeanAveragePrecision(int classes) {
    this.classes = classes;
  }

  /** Adds a picture. The predicted boxes are clipped to it. */
  public void add(PictureBoxes label, List<ClassBox> predicted) {
    pictures.add(MatchedPicture.of(label, predicted));
  }

  /** Returns the mAP at an IoU of 0.5; 0 without objects. */
  public double map50() {
    return of(pictures, classes);
  }

  /** Returns the mAP50 of each picture alone. */
  public double[] ofEachPicture() {
    return pictures.stream().mapToDouble(picture -> of(List.of(picture), classes)).toArray();
  }

  /**
   * Returns the mAP50 of bootstrap resamples, which are the same for the same labels and groups.
   */
  public double[] resampled(int[] groupOfPicture) {
    List<PrecisionRecallCurve> curves = PrecisionRecallCurve.of(pictures, classes);
    return new PictureBootstrap(groupOfPicture, objects())
        .resampled(weights -> PrecisionRecallCurve.mean(curves, weights));
  }

  public long objects() {
    return pictures.stream().mapToLong(MatchedPicture::objects).sum();
  }

  /** Returns the mean over the IoU thresholds from 0.5 to 0.95; 0 without objects. */
  static double map50to95(List<MatchedPicture> pictures, int classes) {
    return IntStream.range(0, IOU_THRESHOLDS)
            .mapToDouble(step -> step * IOU_STEP + MatchedPicture.MIN_IOU)
            .map(iou -> of(pictures.stream().map(picture -> picture.atIou(iou)).toList(), classes))
            .sum()
        / IOU_THRESHOLDS;
  }

  static double of(List<MatchedPicture> pictures, int classes) {
    return PrecisionRecallCurve.mean(PrecisionRecallCurve.of(pictures, classes), picture -> 1)
        .orElse(0);
  }
}
