package io.trainyard.data.array;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the pictures of a .npz file for predictions. Blocking. */
public final class NewArrays {
  private NewArrays() {}

  /** Adds the pictures of all arrays to the sink, and returns notes. */
  public static List<String> read(
      DatasetFile file, ItemShape shape, ItemPreparer preparer, ItemSink sink) throws IOException {
    try (NpzFile npz = NpzFile.open(file)) {
      List<PictureArray> found = picturesIn(npz, shape);
      sink.begin(List.of("item"), null);
      for (PictureArray pictures : found) {
        pictures.forEach((index, pixels) -> add(pictures.nameOf(index), pixels, preparer, sink));
      }
      sink.flush();
      return found.stream()
          .filter(pictures -> pictures.white() == 1)
          .map(pictures -> ImportNote.ARRAYS_SCALED.sentence(pictures.array().name()))
          .toList();
    }
  }

  private static List<PictureArray> picturesIn(NpzFile npz, ItemShape shape) throws IOException {
    List<PictureArray> found = new ArrayList<>();
    for (NpyArray array : npz.arrays()) {
      // Among several arrays, one-hot labels would look like a single picture.
      Optional<PictureLayout> layout =
          npz.arrays().size() == 1
              ? PictureLayout.forModel(array.shape(), shape)
              : PictureLayout.ofSeveral(array.shape());
      if (layout.isPresent() && array.type().isNumber()) {
        found.add(PictureArray.of(array, layout.get()));
      }
    }
    if (found.isEmpty()) {
      throw npz.withoutPictures(npz.arrays());
    }
    return found;
  }

  private static void add(String name, RgbPixels pixels, ItemPreparer preparer, ItemSink sink)
      throws IOException {
    sink.addIndependent(
        name,
        List.of(name),
        pixels.rgb().length,
        () -> preparer.start(Item.Picture.of(pixels.toPng(), Invert.AUTO, Fit.AUTO)));
  }
}
