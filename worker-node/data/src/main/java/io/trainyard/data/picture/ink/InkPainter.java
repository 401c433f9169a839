package io.trainyard.data.picture.ink;

import static io.trainyard.data.picture.file.ChannelPixels.WHITE;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.RgbPixels;
import java.util.List;
import java.util.stream.IntStream;

/** Paints scaled ink into a box of an item, on the paper of a style. */
record InkPainter(PictureStyle style, ItemShape shape, Box place) {
  /** This fraction of the mean colour is mixed in, which fills the sides of widened lines. */
  private static final float MEAN_WEIGHT = 1;

  static byte[] blank(PictureStyle style, ItemShape shape) {
    InkPainter painter = new InkPainter(style, shape, Box.NONE);
    byte[] item = new byte[shape.size()];
    for (int i = 0; i < item.length; i++) {
      item[i] = (byte) painter.paper(i % shape.pictureChannels());
    }
    return item;
  }

  byte[] grey(ChannelPixels ink, double contrast) {
    byte[] item = new byte[shape.size()];
    float step = (float) (style.ink().light() ? contrast : -contrast) * (WHITE / ink.brightest());
    paint(item, 0, Planes.like(ink, i -> paper(0) + step * ink.values()[i]));
    return item;
  }

  /** The ink keeps the colours that it has in the picture. */
  byte[] coloured(ChannelPixels ink, FoundInk found, RgbPixels picture, boolean inverted) {
    byte[] item = new byte[shape.size()];
    // The pale parts of an object cover the paper, too.
    float opacity = style.ink().stroke() == null ? 1 / InkShape.THRESHOLD : 1;
    for (int channel = 0; channel < RgbPixels.CHANNELS; channel++) {
      ChannelPixels own = colour(ChannelPixels.of(picture, channel), found);
      float[] colour = (inverted ? own.inverted() : own).values();
      float paper = paper(channel);
      Planes.Pixel cover = i -> Math.min(1, opacity * ink.values()[i] / WHITE);
      paint(item, channel, Planes.like(ink, i -> paper + cover.at(i) * (colour[i] - paper)));
    }
    return item;
  }

  /** For each pixel of the box, the mean colour of the ink in it. */
  private ChannelPixels colour(ChannelPixels channel, FoundInk found) {
    Box box = found.shape().box();
    ChannelPixels ink = box.cut(found.ink());
    float[] colours = box.cut(channel.scaled(found.ink().width(), found.ink().height())).values();
    ChannelPixels weights = ink.scaled(place.width(), place.height());
    ChannelPixels sums =
        Planes.like(ink, i -> ink.values()[i] * colours[i]).scaled(place.width(), place.height());
    float mean = (float) (sum(sums) / sum(weights));
    return Planes.like(
        sums, i -> (sums.values()[i] + MEAN_WEIGHT * mean) / (weights.values()[i] + MEAN_WEIGHT));
  }

  private static double sum(ChannelPixels plane) {
    return IntStream.range(0, plane.values().length).mapToDouble(i -> plane.values()[i]).sum();
  }

  private float paper(int channel) {
    List<Integer> colour = style.paper().colour();
    return colour.get(channel % colour.size());
  }

  private void paint(byte[] item, int channel, ChannelPixels part) {
    part.placed(shape.length(1), shape.length(0), place.left(), place.top(), paper(channel))
        .writeTo(item, channel);
  }
}
