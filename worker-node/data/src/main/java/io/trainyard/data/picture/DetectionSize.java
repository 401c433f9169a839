package io.trainyard.data.picture;

import io.trainyard.contract.detection.BoxLabel;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/** Chooses the size of the items of a dataset with boxes. Small pictures are enlarged, too. */
final class DetectionSize {

  private static final int LONGER_SIDE = 392;
  private static final int LONGER_SIDE_FOR_SMALL_OBJECTS = 448;

  /** Objects are small if the lower quartile of their sizes is below this. */
  private static final double SMALL_OBJECT = 0.05;

  private static final double FITTING_SHARE = 0.95;
  private static final int MIN_SIDE = 56;

  private DetectionSize() {}

  /**
   * Returns the smallest size in which nearly all pictures keep the whole longer side. Padding
   * costs little, because the encoder skips it.
   *
   * @param objects for each box the root of its area, as a share of its picture's longer side
   */
  static PictureSize choose(List<PictureSize> pictures, double[] objects) {
    double quartile =
        Arrays.stream(objects).sorted().skip(objects.length / 4).findFirst().orElse(1);
    int side = quartile < SMALL_OBJECT ? LONGER_SIDE_FOR_SMALL_OBJECTS : LONGER_SIDE;
    PictureSize square = new PictureSize(side, side);
    List<PictureSize> scaled =
        pictures.stream().map(picture -> PaddedPicture.scaledSize(picture, square)).toList();
    return nearest(
        new PictureSize(
            enough(scaled, PictureSize::rows, side), enough(scaled, PictureSize::columns, side)));
  }

  private static int enough(
      List<PictureSize> pictures, ToIntFunction<PictureSize> length, int otherwise) {
    return pictures.stream()
        .mapToInt(length)
        .sorted()
        .skip((long) (FITTING_SHARE * pictures.size()))
        .findFirst()
        .orElse(otherwise);
  }

  /** Returns the allowed size that is nearest to a wanted one. */
  static PictureSize nearest(PictureSize wanted) {
    return new PictureSize(nearest(wanted.rows()), nearest(wanted.columns()));
  }

  private static int nearest(int side) {
    return Math.max(
        MIN_SIDE,
        Math.min(BoxLabel.MAX_SIDE, Math.round((float) side / BoxLabel.PATCH) * BoxLabel.PATCH));
  }
}
