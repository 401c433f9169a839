package io.trainyard.data.picture.ink;

import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.RgbPixels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The plain background that nearly all pictures of a dataset share. Photos of scenes have none.
 *
 * @param light whether the ink on it is lighter
 * @param framed whether some pictures have a frame around their ink
 * @param solid whether some pictures have areas of ink that are too wide to be found as lines
 */
record PlainPaper(List<Integer> colour, boolean light, boolean framed, boolean solid) {
  private static final int SAMPLES = 100;
  private static final double MIN_SHARE = 0.9;
  private static final double MIN_FRAMED_SHARE = 0.05;
  private static final double MIN_SOLID_SHARE = 0.25;

  /** An object that fills the picture covers a part of the border. */
  private static final double MIN_EVENNESS = 0.5;

  private static final double MAX_PAPER_DIFFERENCE = 0.1;
  private static final double MIN_CONTRAST = 0.19;

  /** Ink departs from its paper to one side, at least this many times further than to the other. */
  private static final double ONE_SIDED = 3;

  private record Sample(
      List<Float> colour,
      double paper,
      boolean plain,
      boolean light,
      boolean framed,
      boolean solid) {}

  static Optional<PlainPaper> of(IndexedItems items) throws IOException {
    InterleavedOrder order = new InterleavedOrder(items.items());
    List<Sample> samples = new ArrayList<>();
    for (int i = 0; i < Math.min(SAMPLES, items.items()); i++) {
      samples.add(sample(items.bytesOf(order.indexAt(i)), items.itemShape()));
    }
    double paper = median(samples, Sample::paper);
    boolean light = median(samples, sample -> sample.light() ? 1 : 0) > 0;
    List<Sample> alike =
        samples.stream()
            .filter(sample -> sample.plain() && sample.light() == light)
            .filter(sample -> Math.abs(sample.paper() - paper) <= MAX_PAPER_DIFFERENCE)
            .toList();
    if (alike.size() < MIN_SHARE * samples.size()) {
      return Optional.empty();
    }
    List<Integer> colour =
        IntStream.range(0, items.itemShape().pictureChannels())
            .mapToObj(channel -> (int) median(alike, sample -> sample.colour().get(channel)))
            .toList();
    long framed = alike.stream().filter(Sample::framed).count();
    long solid = alike.stream().filter(Sample::solid).count();
    return Optional.of(
        new PlainPaper(
            colour,
            light,
            framed >= MIN_FRAMED_SHARE * alike.size(),
            solid >= MIN_SOLID_SHARE * alike.size()));
  }

  private static Sample sample(byte[] item, ItemShape shape) {
    ItemLook look = ItemLook.of(item, shape);
    boolean light = look.lighter() > look.darker();
    boolean plain =
        look.evenness() >= MIN_EVENNESS
            && look.contrast(light) >= Math.max(MIN_CONTRAST, ONE_SIDED * look.contrast(!light));
    if (!plain) {
      return new Sample(List.of(), look.paper(), false, light, false, false);
    }
    ChannelPixels ink = look.ink(light);
    InkParts parts = new InkParts(ink);
    boolean framed = parts.all().stream().anyMatch(parts::isFrame);
    return new Sample(
        colour(item, shape, look), look.paper(), true, light, framed, PaperRemoval.hasAreas(ink));
  }

  private static List<Float> colour(byte[] item, ItemShape shape, ItemLook look) {
    if (shape.pictureChannels() == 1) {
      return List.of(look.grey().borderMedian());
    }
    RgbPixels pixels = new RgbPixels(shape.length(0), shape.length(1), item);
    return IntStream.range(0, RgbPixels.CHANNELS)
        .mapToObj(channel -> ChannelPixels.of(pixels, channel).borderMedian())
        .toList();
  }

  private static double median(List<Sample> samples, ToDoubleFunction<Sample> value) {
    return samples.stream().mapToDouble(value).sorted().toArray()[samples.size() / 2];
  }
}
