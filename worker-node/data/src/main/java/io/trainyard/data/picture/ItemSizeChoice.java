package io.trainyard.data.picture;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PendingPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the size of the items if the user does not: that of most pictures, if it is small enough
 * to train on, or else the one that pretrained encoders take.
 */
final class ItemSizeChoice {
  private static final int SAMPLES = 100;
  private static final int MAX_OWN_SIDE = 256;
  private static final int ENCODER_SIDE = 224;
  private static final int SMALLEST_SIDE = 64;
  private static final int SIDE_STEP = 16;

  /** Very many pictures get smaller, so that the dataset has about this size in colour. */
  private static final double DATASET_BYTES = 1.5e9;

  private ItemSizeChoice() {}

  /** Chooses by some pictures of the archive; empty if none of them can be read. */
  static Optional<PictureSize> choose(PendingPictures archive) throws IOException {
    List<PictureSize> sizes = PictureBatches.sample(archive, SAMPLES, ItemSizeChoice::sizeOf);
    return sizes.isEmpty() ? Optional.empty() : Optional.of(choose(sizes, archive.pictures()));
  }

  private static PictureSize sizeOf(PendingPicture picture)
      throws IOException, UnreadablePictureException {
    PictureDecoder.Header header =
        PictureMemory.withFile(picture.bytes(), picture::unpack, PictureDecoder::readHeader);
    return new PictureSize(header.rows(), header.columns());
  }

  static PictureSize choose(List<PictureSize> sizes, int pictures) {
    int fitting = (int) Math.sqrt(DATASET_BYTES / RgbPixels.CHANNELS / pictures);
    int usual = Math.max(SMALLEST_SIDE, Math.min(ENCODER_SIDE, fitting / SIDE_STEP * SIDE_STEP));
    Map<PictureSize, Integer> counts = new LinkedHashMap<>();
    sizes.forEach(size -> counts.merge(size, 1, Integer::sum));
    Map.Entry<PictureSize, Integer> most =
        counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
    if (Shares.isMost(most.getValue(), sizes.size())) {
      return longerSide(most.getKey()) <= MAX_OWN_SIDE
          ? most.getKey()
          : reduced(most.getKey(), usual);
    }
    int[] sides = sizes.stream().mapToInt(ItemSizeChoice::longerSide).sorted().toArray();
    int side = Math.min(usual, sides[sides.length / 2]);
    return new PictureSize(side, side);
  }

  private static PictureSize reduced(PictureSize size, int side) {
    double scale = (double) side / longerSide(size);
    return new PictureSize(
        Math.max(1, (int) Math.round(size.rows() * scale)),
        Math.max(1, (int) Math.round(size.columns() * scale)));
  }

  private static int longerSide(PictureSize size) {
    return Math.max(size.rows(), size.columns());
  }
}
