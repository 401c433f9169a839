package io.trainyard.desktop.shared.explain;

import io.trainyard.contract.model.LayerImages;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;

/** Draws the filters or the activations of layers as rows of small images. */
record LayerImageViews(Translations texts) {
  private static final int TILE = 40;
  private static final int FILTER_TILE = 96;
  private static final int FILTER_GAP = 14;
  private static final int UNIT = 8;
  private static final int UNITS_OF_STRIP = 16;

  Node activations(LayerImages images) {
    VBox rows =
        new VBox(10, LabelFactory.wrapped(texts.get("explain.activations.hint"), "note-text"));
    images
        .layers()
        .forEach(layer -> rows.getChildren().add(row(layer, "channels", activationsOf(layer))));
    ScrollPane scroll = Nodes.scrolling(rows);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    return scroll;
  }

  Node filters(LayerImages images) {
    VBox rows = new VBox(10);
    for (LayerImages.Layer layer : images.layers()) {
      String kind = rows.getChildren().isEmpty() ? layer.kind() : "whitened";
      String hint =
          texts.find("explain.filters." + kind).orElseGet(() -> texts.get("explain.filters.dense"));
      VBox row = row(layer, "filters", filtersOf(layer));
      row.getChildren().add(LabelFactory.wrapped(hint, "caption"));
      rows.getChildren().add(row);
    }
    return rows;
  }

  private VBox row(LayerImages.Layer layer, String counted, Stream<Image> images) {
    int shown = layer.shape().get(0);
    String key =
        "explain.count." + (counted.equals("channels") && hasUnits(layer) ? "units" : counted);
    String count = texts.get(key, layer.total());
    int gap = counted.equals("filters") ? FILTER_GAP : 3;
    FlowPane tiles = new FlowPane(gap, gap, images.map(ImageView::new).toArray(Node[]::new));
    Label size =
        LabelFactory.caption(
            shown < layer.total() ? texts.get("explain.count.first", count, shown) : count);
    return new VBox(4, LabelFactory.line(8, LabelFactory.strong(layer.name()), size), tiles);
  }

  private static boolean hasUnits(LayerImages.Layer layer) {
    return layer.shape().get(1) * layer.shape().get(2) == 1;
  }

  /**
   * The channels share one scale, so that a dead one stays black. The root brightens weak values.
   */
  private static Stream<Image> activationsOf(LayerImages.Layer layer) {
    double[] values = layer.values();
    double most = Math.max(Double.MIN_NORMAL, Math.max(layer.high(), -layer.low()));
    IntFunction<Color> colour =
        i ->
            Color.BLACK.interpolate(
                Paintings.ofSign(values[i]), Math.sqrt(Math.abs(values[i]) / most));
    if (!hasUnits(layer)) {
      return IntStream.range(0, layer.shape().get(0))
          .mapToObj(image -> tile(layer, image, TILE, colour));
    }
    return IntStream.iterate(0, first -> first < values.length, first -> first + UNITS_OF_STRIP)
        .mapToObj(first ->
            Paintings.of(
                UNIT * Math.min(UNITS_OF_STRIP, values.length - first),
                2 * UNIT,
                (x, y) -> colour.apply(first + x / UNIT)));
  }

  /** Each filter has a scale of its own, on which grey is 0. */
  private static Stream<Image> filtersOf(LayerImages.Layer layer) {
    double[] values = layer.values();
    int size = values.length / layer.shape().get(0);
    int colours = layer.shape().get(3);
    IntFunction<Image> filter =
        image -> {
          double most =
              Arrays.stream(values, image * size, (image + 1) * size)
                  .map(Math::abs)
                  .reduce(Double.MIN_NORMAL, Math::max);
          IntToDoubleFunction level = i -> 0.5 + values[i] / most / 2;
          return tile(
              layer,
              image,
              FILTER_TILE,
              pixel ->
                  Color.color(
                      level.applyAsDouble(pixel * colours),
                      level.applyAsDouble(pixel * colours + 1 % colours),
                      level.applyAsDouble(pixel * colours + 2 % colours)));
        };
    return IntStream.range(0, layer.shape().get(0)).mapToObj(filter);
  }

  /** Repeats the pixels of an image, because JavaFX would blur them. */
  private static Image tile(
      LayerImages.Layer layer, int image, int side, IntFunction<Color> colourOfPixel) {
    int height = layer.shape().get(1);
    int width = layer.shape().get(2);
    int longer = Math.max(height, width);
    int wide = Math.max(UNIT, side * width / longer);
    int high = Math.max(UNIT, side * height / longer);
    return Paintings.of(
        wide,
        high,
        (x, y) ->
            colourOfPixel.apply((image * height + y * height / high) * width + x * width / wide));
  }
}
