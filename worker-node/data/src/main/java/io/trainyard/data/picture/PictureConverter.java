package io.trainyard.data.picture;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.DecodedPicture;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.ink.InkPlacement;
import io.trainyard.data.picture.ink.ItemLook;
import io.trainyard.data.picture.ink.KnownStyles;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether a new picture is used as a whole, or its ink is cut out. A picture that could be
 * one of the dataset is always used as a whole, unless the user asks for its ink.
 */
record PictureConverter(ItemShape shape, PicturePreparation trained, Invert invert, Fit fit) {
  private static final PicturePreparation.Fit DRAWING = PicturePreparation.Fit.DRAWING;

  PredictionItem convert(byte[] file) throws UnreadablePictureException {
    if (trained.fit() == DRAWING) {
      return decode(file, DRAWING, this::asDrawing);
    }
    PredictionItem whole = decode(file, trained.fit(), this::asTrained);
    if (stays(whole)) {
      return whole;
    }
    PredictionItem negative = inverted(whole);
    if (invert == Invert.AUTO && fit == Fit.AUTO && isTypicalGrey(negative)) {
      return negative;
    }
    // A drawing is decoded in its own way: white strokes on nothing get a dark background.
    return decode(file, DRAWING, this::cutOut).orElse(whole);
  }

  private boolean isTypicalGrey(PredictionItem made) {
    PictureStyle style = trained.style();
    return style != null
        && shape.pictureChannels() == 1
        && hasStyle(made)
        && ItemLook.of(made.item(), shape).isTypicalOf(style);
  }

  private static PredictionItem inverted(PredictionItem whole) {
    byte[] item = new byte[whole.item().length];
    for (int i = 0; i < item.length; i++) {
      item[i] = (byte) ~whole.item()[i];
    }
    return new PredictionItem(
        item, new PictureUse(whole.use().width(), whole.use().height(), true, false, null, null));
  }

  private <T> T decode(byte[] file, PicturePreparation.Fit as, Function<DecodedPicture, T> reduce)
      throws UnreadablePictureException {
    PicturePreparation decoding =
        new PicturePreparation(as, trained.white(), null, null, null, null, null);
    return PictureDecoder.decode(file, decoding, PictureDecoder.HeaderCheck.NONE, reduce);
  }

  private PredictionItem asTrained(DecodedPicture picture) {
    PictureSize size = new PictureSize(shape.length(0), shape.length(1));
    RgbPixels fitted = PictureScaling.fit(trained.fit(), size, picture.pixels());
    byte[] item = shape.pictureChannels() == 1 ? fitted.grey() : fitted.rgb().clone();
    PredictionItem whole = new PredictionItem(item, use(picture, false));
    return invert == Invert.YES ? inverted(whole) : whole;
  }

  private PredictionItem asDrawing(DecodedPicture picture) {
    PredictionItem whole = whole(picture, invert == Invert.YES);
    if (invert == Invert.AUTO && shape.pictureChannels() == 1 && !hasStyle(whole)) {
      boolean lightPaper = ChannelPixels.grey(picture.pixels()).hasLightBorder();
      boolean lightInk = KnownStyles.orAssumed(trained).ink().light();
      whole = lightPaper == lightInk ? whole(picture, true) : whole;
    }
    return stays(whole) ? whole : cutOut(picture).orElse(whole);
  }

  private boolean stays(PredictionItem whole) {
    PictureStyle style = trained.style();
    // Boxes are mapped back from the whole picture.
    if (fit == Fit.WHOLE
        || LabelKind.of(trained).hasBoxes()
        || (style == null && shape.pictureChannels() > 1)) {
      return true;
    }
    if (fit == Fit.INK) {
      return false;
    }
    boolean itemSize = whole.hadSize(shape);
    if (style == null) {
      return trained.fit() != DRAWING || itemSize;
    }
    ItemLook look = ItemLook.of(whole.item(), shape);
    // The ranges include outliers, which only a picture of the dataset's sizes can be one of.
    return look.has(style) && (itemSize || style.resized() || look.isTypicalOf(style));
  }

  private boolean hasStyle(PredictionItem made) {
    PictureStyle style = trained.style();
    return style != null && ItemLook.of(made.item(), shape).has(style);
  }

  private Optional<PredictionItem> cutOut(DecodedPicture picture) {
    return new InkPlacement(KnownStyles.orAssumed(trained), shape, fit == Fit.INK)
        .place(picture, invert);
  }

  private PredictionItem whole(DecodedPicture picture, boolean inverted) {
    byte[] item = new byte[shape.size()];
    for (int channel = 0; channel < shape.pictureChannels(); channel++) {
      ChannelPixels plane =
          shape.pictureChannels() == 1
              ? ChannelPixels.grey(picture.pixels())
              : ChannelPixels.of(picture.pixels(), channel);
      padded(inverted ? plane.inverted() : plane).writeTo(item, channel);
    }
    return new PredictionItem(item, use(picture, inverted));
  }

  /** Scales to the largest size that fits, and fills the rest with the colour of the border. */
  private ChannelPixels padded(ChannelPixels plane) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    double scale = Math.min((double) columns / plane.width(), (double) rows / plane.height());
    int width = Math.max(1, Math.min(columns, (int) Math.round(plane.width() * scale)));
    int height = Math.max(1, Math.min(rows, (int) Math.round(plane.height() * scale)));
    return plane
        .scaled(width, height)
        .placed(columns, rows, (columns - width) / 2, (rows - height) / 2, plane.borderMedian());
  }

  private static PictureUse use(DecodedPicture picture, boolean inverted) {
    return new PictureUse(picture.width(), picture.height(), inverted, false, null, null);
  }
}
