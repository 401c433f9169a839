package io.trainyard.data.picture;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.array.NewArrays;
import io.trainyard.data.array.NpzFile;
import io.trainyard.data.folder.FileKind;
import io.trainyard.data.folder.NewFiles;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.ink.ItemLook;
import io.trainyard.data.picture.ink.KnownStyles;
import io.trainyard.data.picture.table.TrainedPixels;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts pictures, or the numbers of their pixels, for one request. Thread-safe. */
record PictureItemPreparer(
    ItemShape shape, PicturePreparation trained, UnaryOperator<byte[]> heifConversion)
    implements ItemPreparer {
  private static final int WHITE = 255;

  @Override
  public @Nullable Preparation preparation() {
    return shape.pictureChannels() == 0 ? null : trained;
  }

  @Override
  public void checkKind(Class<? extends Item> kind) {
    if (kind == Item.Row.class && shape.pictureChannels() == 0) {
      throw noTable();
    }
  }

  @Override
  public List<String> read(DatasetFile file, Path scratch, List<String> classes, ItemSink sink)
      throws IOException {
    if (NpzFile.matches(file)) {
      return NewArrays.read(file, shape, this, sink);
    }
    // A table beside the pictures of a detector lists boxes, so it has no row for each file.
    List<String> notes =
        trained.boxLabel() != null
            ? List.of()
            : NewFiles.readListed(file, FileKind.PICTURES, scratch, classes, this, sink);
    if (!notes.isEmpty()) {
      return notes;
    }
    if (shape.pictureChannels() == 0 || NewFiles.areIn(file, FileKind.PICTURES)) {
      throw noTable();
    }
    return rows().read(file, scratch, sink).orElseThrow(PictureItemPreparer::noTable);
  }

  private NewPictureRows rows() {
    int pixels = shape.size() / Math.max(1, shape.pictureChannels());
    return new NewPictureRows(this, new TrainedPixels(trained.table(), pixels));
  }

  private static TrainyardException noTable() {
    return DatasetErrors.invalidItem(ReasonCode.FILES_NOT_LISTED);
  }

  @Override
  public PreparedItem prepare(Item item) {
    if (item instanceof Item.Picture picture) {
      return decode(picture);
    }
    if (item instanceof Item.Row row) {
      return rows().prepare(row.cells()).orElseThrow(PictureItemPreparer::noTable);
    }
    List<@Nullable Object> values = ((Item.Values) item).values();
    return rows()
        .trained()
        .asRow(values)
        .flatMap(rows()::prepare)
        .orElseGet(() -> new PreparedItem(content(bytes(values)), null, List.of(), null));
  }

  @Override
  public ItemSink.PendingItem start(Item item) {
    PreparedItem prepared = prepare(item);
    return () -> prepared;
  }

  private PreparedItem decode(Item.Picture picture) {
    try {
      PredictionItem made =
          PictureMemory.withConvertedFile(
              picture.bytes(),
              () -> picture.file(PictureUse.MAX_STORED_FILE_BYTES),
              heifConversion::apply,
              file -> PredictionItem.of(file, shape, trained, picture.invert(), picture.fit()));
      String doubt = doubt(picture, made).orElse(null);
      return new PreparedItem(content(made.item()), made.use(), List.of(), doubt);
    } catch (UnreadablePictureException e) {
      throw new InvalidPictureException(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The pixels of a row are taken as they are, and only scaled as those for training were. */
  ItemContent content(RgbPixels picture) {
    PictureSize size = new PictureSize(shape.length(0), shape.length(1));
    RgbPixels fitted = PictureScaling.fit(PictureStaging.FIT, size, picture);
    return content(shape.pictureChannels() == 1 ? fitted.grey() : fitted.rgb());
  }

  private static ItemContent content(byte[] pixels) {
    float[] numbers = new float[pixels.length];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = (pixels[i] & 0xFF) * (1f / 255f);
    }
    return ItemContent.of(numbers);
  }

  private byte[] bytes(List<@Nullable Object> values) {
    byte[] bytes = new byte[values.size()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) pixel(i, values.get(i));
    }
    if (bytes.length != shape.size()) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_ITEM,
          "item",
          "This model needs items of %s, that is %s numbers, not %s."
              .formatted(shape, shape.size(), bytes.length));
    }
    return bytes;
  }

  private static int pixel(int index, @Nullable Object value) {
    if (!(value instanceof Integer) && !(value instanceof Long)) {
      throw invalid("item must contain only whole numbers from 0 to 255.");
    }
    long number = ((Number) value).longValue();
    if (number < 0 || number > WHITE) {
      throw invalid("item[" + index + "] is " + number + "; it must be from 0 to 255.");
    }
    return (int) number;
  }

  private static TrainyardException invalid(String sentence) {
    return TrainyardException.ofField(ErrorCode.INVALID_REQUEST, "item", sentence);
  }

  /**
   * Names the likely cause, and the option to try, in case a model finds a picture unfamiliar.
   * Returns empty if the preparation is no likely cause.
   */
  private Optional<String> doubt(Item.Picture asked, PredictionItem made) {
    String otherWay = made.use().inverted() ? "no" : "yes";
    if (trained.style() == null && trained.fit() != PicturePreparation.Fit.DRAWING) {
      return made.use().inverted() || made.use().centred()
          ? Optional.of(ImportNote.PICTURE_CHANGED.sentence())
          : Optional.empty();
    }
    if (made.use().centred()) {
      return Optional.of(ImportNote.PICTURE_CUT_OUT.sentence(otherWay));
    }
    PictureStyle style = KnownStyles.orAssumed(trained);
    ItemLook look = ItemLook.of(made.item(), shape);
    if (look.has(style)) {
      return Optional.empty();
    }
    boolean light = style.ink().light();
    // Where the ink was searched for in both ways, inverting would not find any.
    boolean searched =
        asked.fit() != Fit.WHOLE && (trained.style() != null || !made.hadSize(shape));
    boolean bothWays = searched && asked.invert() == Invert.AUTO && shape.pictureChannels() == 1;
    if (!bothWays && look.contrast(!light) > look.contrast(light)) {
      return Optional.of(ImportNote.PICTURE_OPPOSITE.sentence(otherWay));
    }
    return Optional.of(
        (searched ? ImportNote.PICTURE_WITHOUT_INK : ImportNote.PICTURE_NOT_CUT_OUT).sentence());
  }
}
