package io.trainyard.data.picture;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.copies.PictureSketcher;
import io.trainyard.data.copies.Sketcher;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.picture.file.RgbPixels;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Pictures, and items of bytes from IDX files that have another shape. */
public record PictureData(PicturePreparation preparation) implements DataKind {
  private static final int MAX_VALUES = 50;

  @Override
  public DatasetKind kind() {
    return DatasetKind.PICTURE;
  }

  @Override
  public ItemSample sample(String label, StoredItem item, int pictureSide) throws IOException {
    return encodePng(item.shape(), item.numbers(), pictureSide)
        .map(png -> ItemSample.picture(label, png))
        .orElseGet(() -> ItemSample.row(label, values(item)));
  }

  private static List<String> values(StoredItem item) {
    return IntStream.range(0, Math.min(MAX_VALUES, item.shape().size()))
        .mapToObj(i -> String.valueOf(item.numbers().get(i) & 0xFF))
        .toList();
  }

  @Override
  public Optional<String> importFault(DatasetManifest manifest) {
    return Optional.empty();
  }

  @Override
  public Optional<Sketcher> sketcher(ItemShape shape) {
    return Optional.of(new PictureSketcher(shape, shape.dimensions().size() == 3));
  }

  @Override
  public ItemPreparer preparer(ItemShape shape) {
    return new PictureItemPreparer(shape, preparation, PredictionItem::convertHeif);
  }

  /**
   * Returns the item as a PNG, scaled down to at most so many pixels per side.
   *
   * @param item its bytes, one per number
   * @return empty if the item is not a picture: rows x columns with one or three channels
   */
  static Optional<byte[]> encodePng(ItemShape shape, ByteBuffer item, int maxSide)
      throws IOException {
    if (shape.pictureChannels() == 0) {
      return Optional.empty();
    }
    RgbPixels pixels = pixels(shape, item);
    int longer = Math.max(pixels.rows(), pixels.columns());
    if (longer > maxSide) {
      int rows = Math.max(1, pixels.rows() * maxSide / longer);
      int columns = Math.max(1, pixels.columns() * maxSide / longer);
      pixels = PictureScaling.resize(new PictureSize(rows, columns), pixels);
    }
    return Optional.of(pixels.toPng());
  }

  private static RgbPixels pixels(ItemShape shape, ByteBuffer item) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    int channels = shape.pictureChannels();
    byte[] rgb = new byte[rows * columns * RgbPixels.CHANNELS];
    for (int i = 0; i < rgb.length; i++) {
      int pixel = i / RgbPixels.CHANNELS;
      rgb[i] = item.get(channels == 1 ? pixel : i);
    }
    return new RgbPixels(rows, columns, rgb);
  }
}
