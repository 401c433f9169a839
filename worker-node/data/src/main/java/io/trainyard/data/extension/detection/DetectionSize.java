package io.trainyard.data.extension.detection;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.Tiles;
import io.trainyard.data.picture.PaddedPicture;
import io.trainyard.data.picture.PictureSize;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Chooses the size of the items of a dataset with boxes. Small pictures are enlarged, too. */
final class DetectionSize {

  private static final int LONGER_SIDE = 392;
  private static final int LONGER_SIDE_FOR_SMALL_OBJECTS = 448;

  /** Objects are small if the lower quartile of their sizes is below this. */
  private static final double SMALL_OBJECT = 0.05;

  /** Below this, they get about one token at that side, so the picture needs tiles. */
  private static final double TINY_OBJECT = 1.0 / 30;

  /** With tiles, that quartile gets two tokens along each side, if the items can be so large. */
  private static final int OBJECT_PIXELS = 2 * BoxLabel.PATCH;

  private static final double FITTING_SHARE = 0.95;

  private DetectionSize() {}

  /**
   * Returns the smallest size in which nearly all pictures keep the whole longer side. Padding
   * costs little, because the encoder skips it.
   *
   * @param objects for each box the root of its area, as a share of its picture's longer side
   */
  static PictureSize choose(List<PictureSize> pictures, double[] objects) {
    int side = longerSide(quartile(objects));
    PictureSize square = new PictureSize(side, side);
    List<PictureSize> scaled =
        pictures.stream().map(picture -> PaddedPicture.scaledSize(picture, square)).toList();
    Tiles tiles =
        Tiles.of(
            enough(scaled, PictureSize::rows, side),
            enough(scaled, PictureSize::columns, side),
            side);
    return nearest(
        new PictureSize(BoxLabel.PATCH * tiles.rows(), BoxLabel.PATCH * tiles.columns()));
  }

  /** Explains a chosen size that needs tiles. */
  static Optional<String> aboutTiles(PictureSize chosen, double[] objects) {
    double quartile = quartile(objects);
    return quartile < TINY_OBJECT
        ? Optional.of(ImportNote.SIZE_FOR_TILES.sentence((int) (1 / quartile), chosen))
        : Optional.empty();
  }

  private static double quartile(double[] objects) {
    return Arrays.stream(objects).sorted().skip(objects.length / 4).findFirst().orElse(1);
  }

  private static int longerSide(double quartile) {
    if (quartile < TINY_OBJECT) {
      return (int) Math.min(Tiles.MAX_STORED_SIDE, OBJECT_PIXELS / quartile);
    }
    return quartile < SMALL_OBJECT ? LONGER_SIDE_FOR_SMALL_OBJECTS : LONGER_SIDE;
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
        Tiles.MIN_SIDE,
        Math.min(
            Tiles.MAX_STORED_SIDE, Math.round((float) side / BoxLabel.PATCH) * BoxLabel.PATCH));
  }
}
