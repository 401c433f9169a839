package io.trainyard.desktop.shared.media;

import io.trainyard.contract.network.Histogram;
import io.trainyard.contract.script.RunMedia.Series;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.image.Image;

/** What a series has at one step, ready to be shown. */
sealed interface MediaContent {
  int HISTOGRAMS = 8;
  int BINS = 50;
  int ENLARGED_SIDE = 800;

  record Tile(Image image, String caption) {}

  record Pictures(List<Tile> tiles) implements MediaContent {}

  record Text(String text) implements MediaContent {}

  /** Those of some earlier steps show how the distribution has moved. */
  record Histograms(SortedMap<Long, Histogram> byStep) implements MediaContent {}

  record Failed(Exception failure) implements MediaContent {}

  /** Fetches and decodes the step with this index. Blocking. */
  static MediaContent load(Series series, int index, LongFunction<List<ScriptMedia>> atStep) {
    long step = series.steps().get(index);
    return switch (series.kind()) {
      case PICTURE -> {
        var pictures = only(ScriptMedia.Picture.class, atStep.apply(step)).toList();
        yield new Pictures(pictures.stream().map(it -> tile(it, pictures.size())).toList());
      }
      case TEXT ->
          new Text(
              only(ScriptMedia.Text.class, atStep.apply(step))
                  .map(ScriptMedia.Text::text)
                  .collect(Collectors.joining("\n\n")));
      case HISTOGRAM -> histograms(series.steps().subList(0, index + 1), atStep);
    };
  }

  private static <T> Stream<T> only(Class<T> kind, List<ScriptMedia> items) {
    return items.stream().filter(kind::isInstance).map(kind::cast);
  }

  /**
   * An image view blurs what it enlarges, so small pictures are enlarged here, pixel by pixel. Many
   * pictures share the memory of one.
   */
  private static Tile tile(ScriptMedia.Picture picture, int count) {
    Image image = new Image(new ByteArrayInputStream(picture.data()));
    double side = Math.max(image.getWidth(), image.getHeight());
    double columns = Math.ceil(Math.sqrt(count));
    double most = ScriptLimits.MAX_PICTURE_SIDE / columns;
    // A GIF would be enlarged with all its frames.
    boolean gif = !image.isError() && picture.data()[0] == 'G';
    double factor = gif ? 1 : Math.ceil(ENLARGED_SIDE / columns / side);
    double wanted = Math.min(most, factor * side);
    if (!image.isError() && wanted != side) {
      image =
          new Image(new ByteArrayInputStream(picture.data()), wanted, wanted, true, wanted < side);
    }
    return new Tile(image, Objects.requireNonNullElse(picture.caption(), ""));
  }

  private static Histograms histograms(List<Long> steps, LongFunction<List<ScriptMedia>> atStep) {
    SortedMap<Long, Histogram> byStep = new TreeMap<>();
    IntStream.range(0, HISTOGRAMS)
        .mapToObj(i -> steps.get(i * (steps.size() - 1) / (HISTOGRAMS - 1)))
        .distinct()
        .flatMap(step -> only(ScriptMedia.Histogram.class, atStep.apply(step)))
        .forEach(logged -> byStep.put(logged.step(), withEvenBins(logged)));
    return new Histograms(byStep);
  }

  /** Spreads each count over bins of one width, because a wide bin would look like a peak. */
  static Histogram withEvenBins(ScriptMedia.Histogram logged) {
    List<Double> edges = logged.edges();
    double margin = edges.getFirst() < edges.getLast() ? 0 : 0.5;
    double min = edges.getFirst() - margin;
    double max = edges.getLast() + margin;
    double[] counts = new double[BINS];
    for (int i = 0; i < logged.counts().size(); i++) {
      double from = (edges.get(i) - min) / (max - min) * BINS;
      double to = (edges.get(i + 1) - min) / (max - min) * BINS;
      int first = Math.clamp((long) from, 0, BINS - 1);
      int last = Math.clamp((long) Math.ceil(to) - 1, first, BINS - 1);
      for (int bin = first; bin <= last; bin++) {
        double share =
            first == last ? 1 : (Math.min(to, bin + 1) - Math.max(from, bin)) / (to - from);
        counts[bin] += share * logged.counts().get(i);
      }
    }
    double total = Arrays.stream(counts).sum();
    return new Histogram(
        min,
        max,
        Arrays.stream(counts).mapToObj(it -> (int) Math.ceil(1000 * it / total)).toList());
  }
}
