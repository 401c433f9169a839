package io.trainyard.data.array;

import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.RgbPixels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How the pixels of some pictures lie in an array. */
record PictureLayout(int count, int rows, int columns, int channels, boolean channelsFirst) {
  /** The shortest side of a picture. An axis of channels is shorter, so it cannot be a side. */
  private static final int MIN_SIDE = 8;

  static final String RULE =
      "Pictures are numbers in the shape (pictures, rows, columns), with at least %d pixels a side, and perhaps an axis of 1 or 3 channels before or after the sides."
          .formatted(MIN_SIDE);

  /** Returns empty unless the first axis counts pictures. */
  static Optional<PictureLayout> ofSeveral(List<Integer> shape) {
    int rank = shape.size();
    if (rank == 3) {
      return of(shape.get(0), shape.subList(1, 3), 1, /* channelsFirst= */ false);
    } else if (rank != 4) {
      return Optional.empty();
    }
    return of(shape.get(0), shape.subList(1, 3), shape.get(3), /* channelsFirst= */ false)
        .or(() -> of(shape.get(0), shape.subList(2, 4), shape.get(1), /* channelsFirst= */ true));
  }

  /**
   * For a prediction, an array can also be one picture, or have each grey item of the model in a
   * row. Three planes are one colour picture only for a model that has colours.
   */
  static Optional<PictureLayout> forModel(List<Integer> shape, ItemShape item) {
    int rank = shape.size();
    if (item.pictureChannels() == 1
        && (rank == 1 || rank == 2)
        && shape.get(rank - 1) == item.size()) {
      int count = rank == 1 ? 1 : shape.get(0);
      return Optional.of(
          new PictureLayout(count, item.length(0), item.length(1), 1, /* channelsFirst= */ false));
    }
    Optional<PictureLayout> single =
        ofSeveral(Stream.concat(Stream.of(1), shape.stream()).toList());
    return item.pictureChannels() == RgbPixels.CHANNELS
        ? single.or(() -> ofSeveral(shape))
        : ofSeveral(shape).or(() -> single);
  }

  private static Optional<PictureLayout> of(
      int count, List<Integer> sides, int channels, boolean channelsFirst) {
    boolean pictures =
        count > 0
            && Math.min(sides.get(0), sides.get(1)) >= MIN_SIDE
            && (channels == 1 || channels == RgbPixels.CHANNELS);
    return pictures
        ? Optional.of(new PictureLayout(count, sides.get(0), sides.get(1), channels, channelsFirst))
        : Optional.empty();
  }

  long pixels() {
    return (long) rows * columns;
  }
}
