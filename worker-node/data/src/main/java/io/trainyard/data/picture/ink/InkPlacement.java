package io.trainyard.data.picture.ink;

import static io.trainyard.data.picture.file.ChannelPixels.WHITE;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.PredictionItem;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.DecodedPicture;
import java.util.Optional;

/**
 * Cuts out the ink of a picture, and gives it the size, place, stroke and paper of a style.
 *
 * @param insists whether the user asks for the ink, which then gets typical values also where the
 *     label may depend on them
 */
public record InkPlacement(PictureStyle style, ItemShape shape, boolean insists) {
  /** Lines below this fraction of the style's width are widened. */
  static final double THIN = 0.8;

  /** Lines are widened in a drawing of at least so many pixels, so that the result is smooth. */
  private static final int WIDENED_SIDE = 160;

  /** The width in pixels to which a line of the wanted width is scaled for measuring. */
  private static final int MEASURED_STROKE = 5;

  /** How far a value beyond those of the training pictures moves into their range. */
  private static final double INSET = 0.15;

  /** Returns empty if no drawing stands out from plain paper, unless the user insists. */
  public Optional<PredictionItem> place(DecodedPicture picture, Invert invert) {
    // Inverting changes colours, so for items with colours only the user decides on it.
    Invert used = invert == Invert.AUTO && shape.pictureChannels() > 1 ? Invert.NO : invert;
    Optional<FoundInk> found = new InkFinder(style.ink()).find(picture.pixels(), used);
    if (found.isEmpty() && insists) {
      PictureUse use =
          new PictureUse(picture.width(), picture.height(), used == Invert.YES, true, null, null);
      return Optional.of(new PredictionItem(InkPainter.blank(style, shape), use));
    }
    return found.map(ink -> item(picture, ink));
  }

  private PredictionItem item(DecodedPicture picture, FoundInk found) {
    Box box = found.shape().box();
    double whole = fitting(found.ink().width(), found.ink().height());
    double size = target(style.place().size(), whole / fitting(box.width(), box.height()));
    double scale = size * fitting(box.width(), box.height());
    Optional<ChannelPixels> widened = widened(found, scale);
    ChannelPixels cut = widened.orElseGet(() -> box.cut(found.ink()));
    double last = size * fitting(cut.width(), cut.height());
    ChannelPixels small = cut.scaled(pixels(cut.width() * last), pixels(cut.height() * last));
    boolean inverted = found.light() != style.ink().light();
    Box place = box(found, small, whole);
    InkPainter painter = new InkPainter(style, shape, place);
    byte[] item =
        shape.pictureChannels() == 1
            ? painter.grey(small, target(style.ink().contrast(), found.contrast() / WHITE))
            : painter.coloured(small, found, picture.pixels(), inverted);
    PictureUse use = new PictureUse(picture.width(), picture.height(), inverted, true, null, null);
    return new PredictionItem(item, use.with(found.cleaned(), widened.isPresent()));
  }

  /** The factor that makes so many pixels just fit into the item. */
  private double fitting(int width, int height) {
    return Math.min((double) shape.length(1) / width, (double) shape.length(0) / height);
  }

  private static int pixels(double length) {
    return Math.max(1, (int) Math.round(length));
  }

  private double target(Measure measure, double own) {
    if (insists || !measure.meaningful()) {
      return measure.typical();
    }
    double inset = INSET * (measure.max() - measure.min());
    return own < measure.min()
        ? measure.min() + inset
        : own > measure.max() ? measure.max() - inset : own;
  }

  /** The drawing with wider lines, if they would be too thin at this scale. */
  private Optional<ChannelPixels> widened(FoundInk found, double scale) {
    Measure stroke = style.ink().stroke();
    double wanted =
        stroke == null ? 0 : stroke.typical() * Math.min(shape.length(0), shape.length(1)) / scale;
    Box box = found.shape().box();
    double own = wanted == 0 ? 0 : strokeOf(box.cut(found.ink()), wanted);
    if (own >= THIN * wanted || wanted > box.span() / 2.0) {
      return Optional.empty();
    }
    int zoom = (WIDENED_SIDE + box.span() - 1) / box.span();
    // The drawing grows with its lines, and is then scaled down further.
    float radius = (float) (zoom * (wanted - own) / (2 * (1 - wanted / box.span())));
    int margin = (int) radius + 2;
    ChannelPixels large = box.cut(found.ink()).scaled(zoom * box.width(), zoom * box.height());
    ChannelPixels wide =
        Planes.widened(
            large.placed(
                large.width() + 2 * margin, large.height() + 2 * margin, margin, margin, 0),
            radius);
    return Optional.of(Box.around(wide, InkShape.THRESHOLD * WHITE).cut(wide));
  }

  /** Measures in a copy so coarse that the grain of chalk does not split a line into many. */
  private static double strokeOf(ChannelPixels ink, double wanted) {
    double scale = Math.min(1, MEASURED_STROKE / wanted);
    ChannelPixels coarse = ink.scaled(pixels(ink.width() * scale), pixels(ink.height() * scale));
    return InkShape.of(coarse).stroke() / scale;
  }

  /** Where the scaled ink goes in the item. */
  private Box box(FoundInk found, ChannelPixels small, double whole) {
    boolean byMass = style.place().byMass();
    InkShape scaled = InkShape.of(small);
    double ownX = (found.shape().x(byMass) - found.ink().width() / 2.0) * whole;
    double ownY = (found.shape().y(byMass) - found.ink().height() / 2.0) * whole;
    int left = start(style.place().x(), ownX, scaled.x(byMass), small.width(), shape.length(1));
    int top = start(style.place().y(), ownY, scaled.y(byMass), small.height(), shape.length(0));
    return new Box(left, top, left + small.width(), top + small.height());
  }

  private int start(Measure place, double fromMiddle, double centre, int length, int side) {
    long start = Math.round(side * target(place, 0.5 + fromMiddle / side) - centre);
    return (int) Math.max(0, Math.min(side - length, start));
  }
}
