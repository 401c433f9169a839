package io.trainyard.data.picture;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.ink.ItemLook;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds out how pictures should be prepared for a dataset that has no picture files. */
public final class DrawingDetection {
  private static final int SAMPLES = 100;
  private static final double MIN_SHARE = 0.9;
  private static final float BORDER_TOLERANCE = 32;
  private static final float MIN_CONTRAST = 48;

  private DrawingDetection() {}

  /**
   * Returns the preparation to store, or null if it follows from the shape and the labels, as for
   * MNIST, or if the items are not pictures.
   */
  public static @Nullable PicturePreparation preparation(IndexedItems items, List<String> labels)
      throws IOException {
    List<Integer> shape = items.itemShape().dimensions();
    boolean known = PicturePreparationFinder.of(null, shape, labels).fit() == Fit.DRAWING;
    if (known || items.itemShape().pictureChannels() == 0 || items.format() != NumberFormat.BYTE) {
      return null;
    }
    return PicturePreparation.of(areDrawings(items) ? Fit.DRAWING : Fit.PAD);
  }

  /** Returns whether nearly all items are light ink on a dark background. */
  private static boolean areDrawings(IndexedItems items) throws IOException {
    if (items.itemShape().pictureChannels() != 1) {
      return false;
    }
    InterleavedOrder order = new InterleavedOrder(items.items());
    long samples = Math.min(SAMPLES, items.items());
    int drawings = 0;
    for (long i = 0; i < samples; i++) {
      ChannelPixels item = ItemLook.of(items.bytesOf(order.indexAt(i)), items.itemShape()).grey();
      drawings += isLightDrawing(item) ? 1 : 0;
    }
    return drawings >= MIN_SHARE * samples;
  }

  private static boolean isLightDrawing(ChannelPixels item) {
    float[] border = item.borderValues();
    float paper = item.borderMedian();
    long quiet =
        IntStream.range(0, border.length)
            .filter(i -> Math.abs(border[i] - paper) <= BORDER_TOLERANCE)
            .count();
    return !item.hasLightBorder()
        && quiet >= MIN_SHARE * border.length
        && item.brightest() - paper >= MIN_CONTRAST;
  }
}
