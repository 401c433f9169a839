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
import java.io.IOException;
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
    return ItemPng.encodePng(item.shape(), item.numbers(), pictureSide)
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
}
