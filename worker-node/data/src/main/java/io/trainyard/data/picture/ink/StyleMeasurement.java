package io.trainyard.data.picture.ink;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Measures the style of a dataset. Typical values come from training pictures. The ranges cover all
 * pictures, so that each of them is recognised, and left as it is, when it is sent for a
 * prediction.
 */
public final class StyleMeasurement {
  private static final int MAX_TYPICAL_PICTURES = 10_000;

  /** Ink that is wider for its size is an object, and no line. */
  private static final double MAX_LINE_WIDTH = 0.2;

  /** Smaller items have no room for paper around their ink. */
  private static final int MIN_SIDE = 8;

  private final PlainPaper paper;
  private final Map<Property, Observations> observed = new EnumMap<>(Property.class);

  private enum Property {
    PAPER,
    ROUGHNESS,
    CONTRAST,
    SIZE,
    MASS_X,
    MASS_Y,
    BOX_X,
    BOX_Y,
    STROKE,
    STROKE_BY_SIZE
  }

  private StyleMeasurement(PlainPaper paper) {
    this.paper = paper;
  }

  /**
   * Adds the style to a dataset of pictures on plain paper, unless it has one. Blocking.
   *
   * @param resized whether some of its pictures did not have the size of the items
   */
  public static ParsedDataset addTo(ParsedDataset dataset, boolean resized) throws IOException {
    IndexedItems training = dataset.training();
    ItemShape shape = training.itemShape();
    Preparation stored = dataset.preparation();
    if ((stored != null && !(stored instanceof PicturePreparation))
        || LabelKind.of(stored).hasBoxes()
        || !arePictures(training)) {
      return dataset;
    }
    PicturePreparation known =
        PicturePreparationFinder.of(stored, shape.dimensions(), dataset.balance().names());
    Optional<PlainPaper> paper = known.style() == null ? PlainPaper.of(training) : Optional.empty();
    if (paper.isEmpty()) {
      return dataset;
    }
    StyleMeasurement measurement = new StyleMeasurement(paper.get());
    measurement.observe(training, MAX_TYPICAL_PICTURES, LabelKind.of(known).isOneValue());
    for (IndexedItems held : heldOut(dataset)) {
      measurement.observe(held, 0, false);
    }
    return dataset.with(known.with(measurement.style(resized)));
  }

  private static boolean arePictures(IndexedItems items) {
    ItemShape shape = items.itemShape();
    return items.items() > 0
        && items.format() == NumberFormat.BYTE
        && shape.pictureChannels() > 0
        && Math.min(shape.length(0), shape.length(1)) >= MIN_SIDE;
  }

  private static List<IndexedItems> heldOut(ParsedDataset dataset) {
    return Stream.concat(dataset.validation().stream(), dataset.test().stream())
        .filter(items -> items.items() > 0)
        .toList();
  }

  private void observe(IndexedItems items, int typicalPictures, boolean classes)
      throws IOException {
    InterleavedOrder order = new InterleavedOrder(items.items());
    for (long i = 0; i < items.items(); i++) {
      long index = order.indexAt(i);
      ItemLook look = ItemLook.of(items.bytesOf(index), items.itemShape());
      if (i < typicalPictures) {
        int label = classes ? items.label(index) : 0;
        observe(look, (property, value) -> of(property).add(value, label));
      } else {
        observe(look, (property, value) -> of(property).add(value));
      }
    }
  }

  private void observe(ItemLook look, ObjDoubleConsumer<Property> values) {
    values.accept(Property.PAPER, look.paper());
    values.accept(Property.ROUGHNESS, look.roughness());
    values.accept(Property.CONTRAST, look.contrast(paper.light()));
    look.figure(paper.light())
        .ifPresent(figure -> {
          values.accept(Property.SIZE, figure.size());
          values.accept(Property.MASS_X, figure.massX());
          values.accept(Property.MASS_Y, figure.massY());
          values.accept(Property.BOX_X, figure.boxX());
          values.accept(Property.BOX_Y, figure.boxY());
          values.accept(Property.STROKE, figure.stroke());
          values.accept(Property.STROKE_BY_SIZE, figure.stroke() / figure.size());
        });
  }

  private PictureStyle style(boolean resized) {
    // The pattern of an object lengthens its outline, so its mean width can be that of a line.
    boolean lines = !paper.solid() && median(Property.STROKE_BY_SIZE).typical() <= MAX_LINE_WIDTH;
    Measure stroke = lines ? of(Property.STROKE).measure(0.25) : null;
    boolean byMass =
        of(Property.MASS_X).spread() + of(Property.MASS_Y).spread()
            < of(Property.BOX_X).spread() + of(Property.BOX_Y).spread();
    return new PictureStyle(
        new PictureStyle.Paper(
            paper.colour(), median(Property.PAPER), median(Property.ROUGHNESS).max()),
        new PictureStyle.Ink(paper.light(), median(Property.CONTRAST), stroke, paper.framed()),
        new PictureStyle.Place(
            median(Property.SIZE),
            median(byMass ? Property.MASS_X : Property.BOX_X),
            median(byMass ? Property.MASS_Y : Property.BOX_Y),
            byMass),
        resized);
  }

  private Measure median(Property property) {
    return of(property).measure(0.5);
  }

  private Observations of(Property property) {
    return observed.computeIfAbsent(property, _ -> new Observations());
  }

  /** The values of one property in the pictures of a dataset. Not thread-safe. */
  private static final class Observations {
    /** A property depends on the class if a class's quartiles differ by more from those of all. */
    private static final double CLASS_TOLERANCE = 0.1;

    /** A wider spread may matter in a way that quartiles do not show. */
    private static final double MAX_SPREAD = 0.35;

    private final DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    private final Map<Integer, DoubleStream.Builder> builders = new HashMap<>();
    private final Map<Integer, double[]> byClass = new HashMap<>();

    /** Adds a value that only widens the range. */
    void add(double value) {
      all.accept(value);
    }

    /** Adds a value of a training picture. Add all values before reading any result. */
    void add(double value, int label) {
      add(value);
      builders.computeIfAbsent(label, _ -> DoubleStream.builder()).add(value);
    }

    /** The range of the middle four fifths. */
    double spread() {
      double[] sorted = sorted();
      return quantile(sorted, 0.9) - quantile(sorted, 0.1);
    }

    /** The measure with a quantile as its typical value. */
    Measure measure(double typical) {
      double[] sorted = sorted();
      // Numbers and tags have no classes that could show what the label depends on.
      boolean meaningful =
          spread() > (byClass.size() > 1 ? MAX_SPREAD : CLASS_TOLERANCE)
              || byClass.values().stream().anyMatch(own -> differs(own, sorted));
      return new Measure(
          rounded(all.getMin()),
          rounded(quantile(sorted, typical)),
          rounded(all.getMax()),
          meaningful);
    }

    private static boolean differs(double[] own, double[] sorted) {
      return DoubleStream.of(0.25, 0.5, 0.75)
          .anyMatch(at -> Math.abs(quantile(own, at) - quantile(sorted, at)) > CLASS_TOLERANCE);
    }

    private double[] sorted() {
      builders.forEach((label, values) -> byClass.put(label, values.build().sorted().toArray()));
      builders.clear();
      return byClass.values().stream().flatMapToDouble(Arrays::stream).sorted().toArray();
    }

    private static double quantile(double[] sorted, double share) {
      return sorted[(int) Math.round(share * (sorted.length - 1))];
    }

    private static double rounded(double share) {
      return Math.round(Math.min(1, share) * 1000) / 1000.0;
    }
  }
}
