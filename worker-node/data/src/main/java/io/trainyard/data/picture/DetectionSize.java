package io.trainyard.data.picture;

import io.trainyard.data.detection.Shares;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Chooses the size of the items of a dataset with boxes. Small pictures are enlarged, too. */
final class DetectionSize {
  /** The side of the encoder's patches, of which both sides of an item are multiples. */
  private static final int PATCH = 14;

  private static final int LONGER_SIDE = 392;
  private static final int LONGER_SIDE_FOR_SMALL_OBJECTS = 448;

  /** Objects are small if the lower quartile of their sizes is below this. */
  private static final double SMALL_OBJECT = 0.05;

  private static final int MIN_SIDE = 56;
  private static final int MAX_SIDE = 896;

  private DetectionSize() {}

  /**
   * Returns a size with the proportions of most pictures, or a square if they are mixed.
   *
   * @param objects for each box the root of its area, as a share of its picture's longer side
   */
  static PictureSize choose(List<PictureSize> pictures, double[] objects) {
    double quartile =
        Arrays.stream(objects).sorted().skip(objects.length / 4).findFirst().orElse(1);
    int side = quartile < SMALL_OBJECT ? LONGER_SIDE_FOR_SMALL_OBJECTS : LONGER_SIDE;
    PictureSize square = new PictureSize(side, side);
    return pictures.stream()
        .map(picture -> nearest(PaddedPicture.scaledSize(picture, square)))
        .collect(Collectors.groupingBy(size -> size, Collectors.counting()))
        .entrySet()
        .stream()
        .filter(count -> Shares.isMost(count.getValue(), pictures.size()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(square);
  }

  /** Returns the allowed size that is nearest to a wanted one. */
  static PictureSize nearest(PictureSize wanted) {
    return new PictureSize(nearest(wanted.rows()), nearest(wanted.columns()));
  }

  private static int nearest(int side) {
    return Math.max(MIN_SIDE, Math.min(MAX_SIDE, Math.round((float) side / PATCH) * PATCH));
  }
}
