package io.trainyard.data.picture;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.PictureOptions.Size;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.DecodedPicture;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.split.FileArrangement;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.table.NumberedItems;
import io.trainyard.data.table.StagedNumberLabels;
import io.trainyard.data.tags.StagedTags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Brings pictures to one size, stages them, and finds out how they are prepared. */
final class PictureStaging {
  static final Fit FIT = Fit.PAD;

  private static final long BATCH_BYTES = 16L << 20;

  private final ItemStaging staging;
  private final PictureOptions options;
  private @Nullable Size size;
  private @Nullable Integer white;

  /** What the number is called that each picture has instead of a class. */
  private @Nullable String numberName;

  private @Nullable StagedTags tags;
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

  /** From here on, the names of classes are read as numbers. */
  void labelWithNumbers(String name) {
    numberName = name;
  }

  /** From here on, they are read as joined tags. */
  void labelWithTags(TagLabel label) {
    tags = new StagedTags(label, options.mergeClasses());
  }

  LabelKind labelKind() {
    return tags != null
        ? LabelKind.TAGS
        : numberName != null ? LabelKind.NUMBER : LabelKind.CLASSES;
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

  void add(DestinationSplit split, String className, Fitted item, ItemOrigin origin)
      throws IOException {
    size = item.size();
    scaled += item.scaled() ? 1 : 0;
    coloured |= item.coloured();
    lightOnDark &= item.lightOnDark();
    byte[] pixels = item.pixels();
    if (numberName == null) {
      staging.add(split, tags == null ? className : tags.add(split, className), pixels, origin);
    } else {
      ByteBuffer numbered = ByteBuffer.allocate(pixels.length + Double.BYTES).put(pixels);
      staging.add(
          split,
          numberName,
          numbered.putDouble(StagedNumberLabels.ofName(className)).array(),
          origin);
    }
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
    boolean numbers = numberName != null;
    StagedPool pool = staging.pool(shape.size() + (numbers ? Double.BYTES : 0), numbers);
    SplitChoice choice = new SplitChoice(pool, staging.holdOut());
    Arrangement arrangement = FileArrangement.of(staging, choice);
    Splits splits =
        numberName == null
            ? withClasses(shape)
            : withNumbers(numberName, shape, arrangement.splits());
    if (numberName != null && splits.number() != null) {
      warnings.addAll(StagedNumberLabels.warnings(numberName, splits.number()));
    }
    IndexedItems training = withoutUnusedChannels(splits.training());
    ParsedDataset dataset =
        new ParsedDataset(
            DatasetManifest.IMAGE_CLASSIFICATION,
            training,
            splits.validation().map(this::withoutUnusedChannels),
            splits.test().map(this::withoutUnusedChannels),
            choice.previewBalance(arrangement.splits()),
            List.of(),
            List.of(),
            List.of(),
            faults.count(),
            faults.first(),
            warnings,
            preparation(training, splits.number()),
            List.of(),
            arrangement,
            staging::close);
    return tags == null ? dataset : tags.applyTo(dataset);
  }

  private record Splits(
      IndexedItems training,
      Optional<IndexedItems> validation,
      Optional<IndexedItems> test,
      @Nullable NumberLabel number) {}

  private Splits withClasses(ItemShape shape) throws IOException {
    return new Splits(
        staging.training(shape, NumberFormat.BYTE),
        staging.validation(shape, NumberFormat.BYTE),
        staging.test(shape, NumberFormat.BYTE),
        null);
  }

  private Splits withNumbers(String name, ItemShape shape, SplitAssignment splits)
      throws IOException {
    int bytes = shape.size() + Double.BYTES;
    StagedItems training = staging.trainingItems(bytes);
    Optional<StagedItems> validation = staging.validationItems(bytes);
    Optional<StagedItems> test = staging.testItems(bytes);
    NumberLabel number = StagedNumberLabels.fit(name, training, splits, validation, test);
    return new Splits(
        new NumberedItems(training, shape, NumberFormat.BYTE),
        validation.map(items -> new NumberedItems(items, shape, NumberFormat.BYTE)),
        test.map(items -> new NumberedItems(items, shape, NumberFormat.BYTE)),
        number);
  }

  /** Pictures that look like MNIST's are drawings, so that drawings on paper can be classified. */
  private PicturePreparation preparation(IndexedItems items, @Nullable NumberLabel number) {
    PicturePreparation derived =
        PicturePreparationFinder.of(
            null, items.itemShape().dimensions(), staging.classes().sortedNames());
    boolean drawings = derived.fit() == Fit.DRAWING && lightOnDark && scaled == 0 && !coloured;
    return new PicturePreparation(
        drawings ? Fit.DRAWING : FIT, white, number, tags == null ? null : tags.label());
  }

  private IndexedItems withoutUnusedChannels(IndexedItems items) {
    return options.grey() || coloured ? items : new GreyscaleItemSource(items);
  }
}
