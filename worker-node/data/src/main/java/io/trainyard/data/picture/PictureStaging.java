package io.trainyard.data.picture;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.PictureOptions.Size;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.TargetSplit;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Brings pictures to one size, stages them, and finds out how they are prepared. */
final class PictureStaging {
  static final Fit FIT = Fit.PAD;

  private final ItemStaging staging;
  private final PictureOptions options;
  private @Nullable Size size;
  private @Nullable Integer white;
  private long scaled;
  private boolean coloured;
  private boolean lightOnDark = true;

  PictureStaging(ItemStaging staging, PictureOptions options) {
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

  void add(TargetSplit split, String className, RgbPixels picture) throws IOException {
    Size own = new Size(picture.rows(), picture.columns());
    if (size == null) {
      size = ItemSizeChoice.choose(List.of(own), 1);
    }
    scaled += own.equals(size) ? 0 : 1;
    RgbPixels item = PictureScaling.fit(FIT, size, picture);
    coloured |= item.isColoured();
    lightOnDark &= !DrawingItemConverter.hasLightBorder(ChannelPixels.grey(item));
    staging.add(split, className, options.grey() ? item.grey() : item.rgb());
  }

  ParsedDataset toDataset(DatasetFaults faults, List<String> warnings) throws IOException {
    Size used = Objects.requireNonNull(size);
    if (scaled > 0 && options.size() == null) {
      warnings.add(ImportNote.PICTURES_SCALED.sentence(scaled, staging.items(), used));
    }
    ItemShape shape =
        options.grey()
            ? ItemShape.of(used.rows(), used.columns())
            : ItemShape.of(used.rows(), used.columns(), RgbPixels.CHANNELS);
    IndexedItems training = withoutUnusedChannels(staging.training(shape, NumberFormat.BYTE));
    return new ParsedDataset(
        DatasetManifest.IMAGE_CLASSIFICATION,
        training,
        staging.validation(shape, NumberFormat.BYTE).map(this::withoutUnusedChannels),
        staging.test(shape, NumberFormat.BYTE).map(this::withoutUnusedChannels),
        staging.balance(),
        List.of(),
        List.of(),
        faults.count(),
        faults.first(),
        warnings,
        preparation(training),
        List.of(),
        staging::close);
  }

  /** Pictures that look like MNIST's are drawings, so that drawings on paper can be classified. */
  private PicturePreparation preparation(IndexedItems items) {
    PicturePreparation derived =
        PicturePreparationFinder.of(
            null, items.itemShape().dimensions(), staging.classes().sortedNames());
    boolean drawings = derived.fit() == Fit.DRAWING && lightOnDark && scaled == 0 && !coloured;
    return new PicturePreparation(drawings ? Fit.DRAWING : FIT, white);
  }

  private IndexedItems withoutUnusedChannels(IndexedItems items) {
    return options.grey() || coloured ? items : new GreyscaleItemSource(items);
  }
}
