package io.trainyard.data.picture.ink;

import static io.trainyard.data.picture.file.ChannelPixels.WHITE;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.RgbPixels;
import java.util.Optional;

/**
 * What an item shows, if its border is taken as paper. Brightness is a share of white.
 *
 * @param roughness how far nine tenths of the border depart from the paper at most
 * @param evenness the share of the border that is as bright as the paper
 * @param lighter by how much the lightest pixel is lighter than the paper
 */
public record ItemLook(
    ChannelPixels grey,
    double paper,
    double roughness,
    double evenness,
    double lighter,
    double darker) {
  /** With less contrast, an item is blank. */
  static final double MIN_CONTRAST = 16.0 / WHITE;

  private static final float EVEN = 12;

  /** A new picture may exceed the training range by a fixed margin plus a fraction of it. */
  private static final double BRIGHTNESS_MARGIN = 0.1;

  private static final double PLACE_MARGIN = 0.04;
  private static final double RANGE_MARGIN = 0.1;
  private static final double STROKE_MARGIN = 0.75;

  /** The size and position of ink and the width of its lines, as fractions of the item's sides. */
  record Figure(double size, double massX, double massY, double boxX, double boxY, double stroke) {}

  public static ItemLook of(byte[] item, ItemShape shape) {
    ChannelPixels grey = grey(item, shape);
    float[] border = grey.borderValues();
    float paper = border[border.length / 2];
    int even = 0;
    for (float value : border) {
      even += Math.abs(value - paper) <= EVEN ? 1 : 0;
    }
    int tail = border.length / 10;
    return new ItemLook(
        grey,
        paper / WHITE,
        Math.max(paper - border[tail], border[border.length - 1 - tail] - paper) / WHITE,
        (double) even / border.length,
        (grey.brightest() - paper) / WHITE,
        (grey.inverted().brightest() - (WHITE - paper)) / WHITE);
  }

  private static ChannelPixels grey(byte[] item, ItemShape shape) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    byte[] grey = shape.pictureChannels() == 1 ? item : new RgbPixels(rows, columns, item).grey();
    float[] values = new float[grey.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = grey[i] & 0xFF;
    }
    return new ChannelPixels(columns, rows, values);
  }

  public double contrast(boolean light) {
    return light ? lighter : darker;
  }

  /** Returns the pixels that are lighter, or darker, than the paper, as white on black. */
  ChannelPixels ink(boolean light) {
    float level = Math.round(paper * WHITE);
    float gain = (float) ((light ? 1 : -1) / Math.max(MIN_CONTRAST, contrast(light)));
    return Planes.like(grey, i -> Math.max(0, gain * (grey.values()[i] - level)));
  }

  /** Returns empty for a blank item. */
  Optional<Figure> figure(boolean light) {
    if (contrast(light) < MIN_CONTRAST) {
      return Optional.empty();
    }
    InkShape ink = InkShape.of(ink(light));
    double columns = grey.width();
    double rows = grey.height();
    return Optional.of(
        new Figure(
            Math.max(ink.box().width() / columns, ink.box().height() / rows),
            ink.x(true) / columns,
            ink.y(true) / rows,
            ink.x(false) / columns,
            ink.y(false) / rows,
            ink.stroke() / Math.min(columns, rows)));
  }

  /** Returns whether the item could be one of the pictures in which a style was measured. */
  public boolean has(PictureStyle style) {
    boolean light = style.ink().light();
    return within(style.paper().level(), paper, BRIGHTNESS_MARGIN)
        && roughness <= style.paper().roughness() + BRIGHTNESS_MARGIN
        && within(style.ink().contrast(), contrast(light), BRIGHTNESS_MARGIN)
        && figure(light).map(figure -> fits(figure, style)).orElse(true);
  }

  /** Returns whether its ink has the size, place and stroke that cutting it out would give it. */
  public boolean isTypicalOf(PictureStyle style) {
    PictureStyle.Place place = style.place();
    Measure stroke = style.ink().stroke();
    return figure(style.ink().light())
        .filter(ink -> isTypical(place.size(), ink.size()))
        .filter(ink -> isTypical(place.x(), place.byMass() ? ink.massX() : ink.boxX()))
        .filter(ink -> isTypical(place.y(), place.byMass() ? ink.massY() : ink.boxY()))
        .filter(ink -> stroke == null || ink.stroke() >= InkPlacement.THIN * stroke.typical())
        .isPresent();
  }

  private static boolean isTypical(Measure measure, double value) {
    return measure.meaningful() || Math.abs(value - measure.typical()) <= PLACE_MARGIN;
  }

  private static boolean fits(Figure figure, PictureStyle style) {
    PictureStyle.Place place = style.place();
    Measure stroke = style.ink().stroke();
    return within(place.size(), figure.size(), PLACE_MARGIN)
        && within(place.x(), place.byMass() ? figure.massX() : figure.boxX(), PLACE_MARGIN)
        && within(place.y(), place.byMass() ? figure.massY() : figure.boxY(), PLACE_MARGIN)
        && (stroke == null || figure.stroke() >= STROKE_MARGIN * stroke.min());
  }

  private static boolean within(Measure measure, double value, double margin) {
    double beyond = margin + RANGE_MARGIN * (measure.max() - measure.min());
    return value >= measure.min() - beyond && value <= measure.max() + beyond;
  }
}
