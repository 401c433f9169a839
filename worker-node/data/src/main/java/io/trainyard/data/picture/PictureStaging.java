package io.trainyard.data.picture;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.copies.PictureSketcher;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.DecodedPicture;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PendingPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.picture.ink.StyleMeasurement;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItemSource;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.system.converter.HeifFile;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Brings pictures to one size, stages them, and finds out how they are prepared. */
public final class PictureStaging {
  static final Fit FIT = Fit.PAD;

  private static final long BATCH_BYTES = 16L << 20;

  private final FileStaging files;
  private final UploadOptions options;
  private @Nullable PictureSize size;
  private @Nullable Integer white;

  private long scaled;
  private boolean coloured;
  private boolean lightOnDark = true;

  /** Only a few pictures are sampled, because they are decoded twice. */
  private static final int DEPTH_SAMPLES = 5;

  private static final int MIN_BITS = 8;
  private static final int ALL_BITS = 16;

  public PictureStaging(FileStaging files, UploadOptions options) {
    this.files = files;
    this.options = options;
    Integer rows = options.rows();
    Integer columns = options.columns();
    this.size = rows == null || columns == null ? null : new PictureSize(rows, columns);
  }

  /**
   * Chooses the brightness, and a size for the items unless the user asked for one.
   *
   * @return a note if the brightness changes
   */
  public Optional<String> prepareFor(PendingPictures archive) throws IOException {
    if (size == null) {
      size = ItemSizeChoice.choose(archive).orElse(null);
    }
    OptionalInt bits = usedBits(archive);
    if (bits.isEmpty()) {
      return Optional.empty();
    }
    white = (1 << bits.getAsInt()) - 1;
    return Optional.of(ImportNote.DEEP_PICTURES.sentence(bits.getAsInt(), white));
  }

  /** Chooses the size of the items for so many pictures of one size, unless the user did. */
  public void prepareFor(PictureSize own, int pictures) {
    if (size == null) {
      size = ItemSizeChoice.choose(List.of(own), pictures);
    }
  }

  /** Sets the size of the items, whatever the user asked for. */
  public void useSize(PictureSize chosen) {
    size = chosen;
  }

  public PicturePreparation preparation() {
    return new PicturePreparation(FIT, white, null, null, null, null, null);
  }

  /** A picture in the size of the items. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Fitted(
      byte[] pixels, PictureSize size, boolean scaled, boolean coloured, boolean lightOnDark) {}

  /** Returns how many pictures may be fitted before they are added. The first may set the size. */
  public int batchSize() {
    return size == null ? 1 : batchSize(size);
  }

  public static int batchSize(PictureSize size) {
    long fitting = BATCH_BYTES / RgbPixels.CHANNELS / size.rows() / size.columns();
    return (int) Math.max(1, Math.min(PictureBatches.MAX_PICTURES, fitting));
  }

  /** Changes nothing, so several threads may call it while no picture is added. */
  public Fitted fit(DecodedPicture decoded) {
    return fit(decoded, size, options.grey());
  }

  public static Fitted fit(DecodedPicture decoded, @Nullable PictureSize size, boolean grey) {
    RgbPixels picture = decoded.pixels();
    PictureSize own = new PictureSize(picture.rows(), picture.columns());
    PictureSize used = size == null ? ItemSizeChoice.choose(List.of(own), 1) : size;
    RgbPixels item = PictureScaling.fit(FIT, used, picture);
    return new Fitted(
        grey ? item.grey() : item.rgb(),
        used,
        !own.equals(used),
        item.isColoured(),
        !ChannelPixels.grey(item).hasLightBorder());
  }

  public void add(PictureArchive.Picture picture, Optional<Fitted> fitted) throws IOException {
    if (fitted.isPresent()) {
      add(picture.place(), ItemOrigin.ofFile(picture.path().whole()), fitted.get());
    }
  }

  public void add(SplitAndClass place, ItemOrigin origin, Fitted item) throws IOException {
    size = item.size();
    scaled += item.scaled() ? 1 : 0;
    coloured |= item.coloured();
    lightOnDark &= item.lightOnDark();
    files.add(place, item.pixels(), origin);
  }

  /** Adds a picture that comes as pixels, in the same way as a picture file. */
  public void add(SplitAndClass place, ItemOrigin origin, RgbPixels pixels) throws IOException {
    add(place, origin, fit(new DecodedPicture(pixels, pixels.columns(), pixels.rows(), 0)));
  }

  public void leaveOut(PictureArchive.Picture picture, UnreadablePictureException why) {
    files
        .faults()
        .add(DatasetFault.ofFile(picture.path().toString(), String.valueOf(why.getMessage())));
  }

  public ParsedDataset toDataset() throws IOException {
    return toDataset(null);
  }

  /** Takes the columns that the pictures came from, if they were rows. */
  public ParsedDataset toDataset(@Nullable PictureColumns table) throws IOException {
    if (files.items() == 0) {
      throw files.noneReadable("pictures");
    }
    PictureSize used = Objects.requireNonNull(size);
    if (scaled > 0 && (options.rows() == null || options.columns() == null)) {
      files.notes().add(ImportNote.PICTURES_SCALED.sentence(scaled, files.items(), used));
    }
    ItemShape shape =
        options.grey()
            ? ItemShape.of(used.rows(), used.columns())
            : ItemShape.of(used.rows(), used.columns(), RgbPixels.CHANNELS);
    SplitItems staged =
        files.split(
            shape.size(), List.of(), new PictureSketcher(shape, coloured && !options.grey()));
    Function<StagedItems, IndexedItems> items = some -> stored(some, shape);
    ParsedDataset dataset =
        files.toDataset(
            staged,
            DatasetManifest.IMAGE_CLASSIFICATION,
            items,
            preparation(items.apply(staged.training())).from(table),
            SplitItems.Preview.NONE);
    return StyleMeasurement.addTo(dataset, scaled > 0);
  }

  /** Pictures that look like MNIST's are drawings, so that drawings on paper can be classified. */
  private PicturePreparation preparation(IndexedItems items) {
    if (files.boxLabel() != null) {
      return new PicturePreparation(FIT, white, null, null, null, null, files.boxLabel());
    }
    PicturePreparation derived =
        PicturePreparationFinder.of(null, items.itemShape().dimensions(), files.classes());
    boolean drawings = derived.fit() == Fit.DRAWING && lightOnDark && scaled == 0 && !coloured;
    return new PicturePreparation(
        drawings ? Fit.DRAWING : FIT,
        white,
        files.numberLabel(),
        files.tagLabel(),
        null,
        null,
        null);
  }

  /** Stores one channel of pictures that were staged in colour but are all grey. */
  private IndexedItems stored(StagedItems staged, ItemShape shape) {
    if (options.grey() || coloured || files.boxLabel() != null) {
      return StagedItemSource.unchanged(staged, shape, NumberFormat.BYTE);
    }
    ItemShape grey = ItemShape.of(shape.length(0), shape.length(1));
    StagedItemSource.Encoder firstChannel =
        (item, into) ->
            IntStream.range(0, grey.size())
                .forEach(i -> into.put(item.get(i * RgbPixels.CHANNELS)));
    return new StagedItemSource(staged, grey, NumberFormat.BYTE, TextSlots.NONE, firstChannel);
  }

  /**
   * Returns how many of their 16 bits the pictures use; empty if they do not have 16 bits, or use
   * all of them.
   */
  private static OptionalInt usedBits(PendingPictures archive) throws IOException {
    int sampled = brightest(archive, DEPTH_SAMPLES);
    if (sampled == 0 || bits(sampled) == ALL_BITS) {
      return OptionalInt.empty();
    }
    int bits = bits(brightest(archive, Integer.MAX_VALUE));
    return bits == ALL_BITS ? OptionalInt.empty() : OptionalInt.of(bits);
  }

  private static int bits(int brightest) {
    return Math.max(MIN_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(brightest));
  }

  private static int brightest(PendingPictures archive, int pictures) throws IOException {
    return PictureBatches.sample(archive, pictures, PictureStaging::brightestOf).stream()
        .reduce(0, Math::max);
  }

  private static int brightestOf(PendingPicture picture)
      throws IOException, UnreadablePictureException {
    PicturePreparation plain = PicturePreparation.of(FIT);
    // Converters spread the values of HEIC and AVIF files themselves.
    return PictureMemory.withFile(
        picture.bytes(),
        picture::unpack,
        file ->
            HeifFile.matches(file)
                ? 0
                : PictureDecoder.decode(file, plain, picture.limit(), DecodedPicture::brightest));
  }
}
