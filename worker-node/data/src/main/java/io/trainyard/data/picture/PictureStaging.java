package io.trainyard.data.picture;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.PictureOptions.Size;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.DecodedPicture;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItems;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Brings pictures to one size, stages them, and finds out how they are prepared. */
final class PictureStaging {
  static final Fit FIT = Fit.PAD;

  private static final long BATCH_BYTES = 16L << 20;

  private final ItemStaging staging;
  private final FileStaging files;
  private final PictureOptions options;
  private @Nullable Size size;
  private @Nullable Integer white;

  private long scaled;
  private boolean coloured;
  private boolean lightOnDark = true;

  PictureStaging(ItemStaging staging, FileStaging files, PictureOptions options) {
    this.files = files;
    this.staging = staging;
    this.options = options;
    this.size = options.size();
  }

  /**
   * Chooses the brightness, and a size for the items unless the user asked for one.
   *
   * @return a note if the brightness changes
   */
  Optional<String> prepareFor(PictureArchive archive) throws IOException {
    if (size == null) {
      size = ItemSizeChoice.choose(archive).orElse(null);
    }
    OptionalInt bits = BitDepthChoice.usedBits(archive);
    if (bits.isEmpty()) {
      return Optional.empty();
    }
    white = (1 << bits.getAsInt()) - 1;
    return Optional.of(ImportNote.DEEP_PICTURES.sentence(bits.getAsInt(), white));
  }

  PicturePreparation preparation() {
    return new PicturePreparation(FIT, white);
  }

  /** A picture in the size of the items. */
  @SuppressWarnings("ArrayRecordComponent")
  record Fitted(byte[] pixels, Size size, boolean scaled, boolean coloured, boolean lightOnDark) {}

  /** How many pictures may be fitted before they are added. Without a size, the first decides. */
  int batchSize() {
    if (size == null) {
      return 1;
    }
    long fitting = BATCH_BYTES / RgbPixels.CHANNELS / size.rows() / size.columns();
    return (int) Math.max(1, Math.min(PictureBatches.MAX_PICTURES, fitting));
  }

  /** Changes nothing, so several threads may call it while no picture is added. */
  Fitted fit(DecodedPicture decoded) {
    RgbPixels picture = decoded.pixels();
    Size own = new Size(picture.rows(), picture.columns());
    Size used = size == null ? ItemSizeChoice.choose(List.of(own), 1) : size;
    RgbPixels item = PictureScaling.fit(FIT, used, picture);
    return new Fitted(
        options.grey() ? item.grey() : item.rgb(),
        used,
        !own.equals(used),
        item.isColoured(),
        !DrawingItemConverter.hasLightBorder(ChannelPixels.grey(item)));
  }

  void add(SplitAndClass place, Fitted item, ItemOrigin origin) throws IOException {
    size = item.size();
    scaled += item.scaled() ? 1 : 0;
    coloured |= item.coloured();
    lightOnDark &= item.lightOnDark();
    files.add(place, item.pixels(), origin);
  }

  ParsedDataset toDataset() throws IOException {
    Size used = Objects.requireNonNull(size);
    if (scaled > 0 && options.size() == null) {
      files.notes().add(ImportNote.PICTURES_SCALED.sentence(scaled, staging.items(), used));
    }
    ItemShape shape =
        options.grey()
            ? ItemShape.of(used.rows(), used.columns())
            : ItemShape.of(used.rows(), used.columns(), RgbPixels.CHANNELS);
    FileStaging.Staged staged = files.split(shape.size(), List.of());
    Function<StagedItems, IndexedItems> items =
        some -> withoutUnusedChannels(files.asNumbers(some, shape, NumberFormat.BYTE));
    return files.toDataset(
        staged,
        DatasetManifest.IMAGE_CLASSIFICATION,
        items,
        preparation(items.apply(staged.training()), staged),
        FileStaging.Columns.NONE);
  }

  /** Pictures that look like MNIST's are drawings, so that drawings on paper can be classified. */
  private PicturePreparation preparation(IndexedItems items, FileStaging.Staged staged) {
    PicturePreparation derived =
        PicturePreparationFinder.of(
            null, items.itemShape().dimensions(), staging.classes().sortedNames());
    boolean drawings = derived.fit() == Fit.DRAWING && lightOnDark && scaled == 0 && !coloured;
    return new PicturePreparation(
        drawings ? Fit.DRAWING : FIT, white, staged.number(), staged.tags());
  }

  private IndexedItems withoutUnusedChannels(IndexedItems items) {
    return options.grey() || coloured ? items : new GreyscaleItemSource(items);
  }
}
