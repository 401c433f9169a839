package io.trainyard.cli.text;

import io.trainyard.contract.internal.text.NumberFormats;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.NetworkPreview;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a network's layers, with their shapes and parameters. */
public final class LayerTable {
  private final Table table;
  private final int columns;

  /** The first title is that of the column before the layer, and the others come last. */
  private LayerTable(List<Integer> inputShape, String first, List<String> last) {
    Stream<String> common = Stream.of(first, "~LAYER", ">OUTPUT", ">PARAMETERS");
    String[] titles = Stream.concat(common, last.stream()).toArray(String[]::new);
    table = new Table(titles);
    columns = titles.length;
    row(List.of("", "input", shape(inputShape)), List.of());
  }

  /** Numbers the layers as the hyperparameter does, and adds their work. */
  public static Table of(NetworkPreview preview) {
    LayerTable rows = new LayerTable(preview.inputShape(), ">#", List.of(">MULTIPLY-ADDS"));
    for (LayerView layer : preview.table()) {
      rows.add(Objects.toString(layer.number(), ""), layer, List.of(amount(layer.multiplyAdds())));
    }
    return rows.withTotal(preview.table(), List.of(amount(preview.multiplyAdds())));
  }

  /** Names the layers as findings do, and adds their newest statistics, if there are any. */
  public static Table of(RunNetwork network) {
    Map<String, List<String>> figures = new HashMap<>();
    List<NetworkSample> samples = network.samples();
    if (!samples.isEmpty()) {
      samples
          .get(samples.size() - 1)
          .layers()
          .forEach(layer -> figures.put(layer.layer(), figures(layer)));
    }
    List<String> titles =
        samples.isEmpty() ? List.of() : List.of(">GRADIENT", ">UPDATE", ">SPREAD", ">DEAD");
    LayerTable rows = new LayerTable(network.inputShape(), "NAME", titles);
    for (LayerView layer : network.layers()) {
      rows.add(layer.name(), layer, figures.getOrDefault(layer.name(), List.of()));
    }
    return rows.withTotal(network.layers(), List.of());
  }

  private void add(String first, LayerView layer, List<String> last) {
    row(List.of(first, text(layer), shape(layer.outputShape()), amount(layer.parameters())), last);
  }

  private Table withTotal(List<LayerView> layers, List<String> last) {
    row(
        List.of("", "total", "", amount(layers.stream().mapToLong(LayerView::parameters).sum())),
        last);
    return table;
  }

  private void row(List<String> first, List<String> last) {
    Stream<String> cells = Stream.concat(first.stream(), last.stream());
    table.row(
        Stream.concat(cells, Stream.generate(() -> "")).limit(columns).toArray(String[]::new));
  }

  private static List<String> figures(LayerStatistics layer) {
    Double dead = layer.deadShare();
    Double update = layer.updateRatio();
    return List.of(
        figure("%.1e", layer.gradient()),
        // Findings quote it in this form.
        figure(update != null && update >= 0.001 ? "%.2g" : "%.1e", update),
        figure("%.2g", layer.activationDeviation()),
        dead == null ? "" : NumberFormats.ENGLISH.percent(dead));
  }

  private static String figure(String format, @Nullable Double value) {
    return value == null ? "" : String.format(Locale.ROOT, format, value);
  }

  /** The layers of a residual block have rows of their own, which are indented. */
  private static String text(LayerView layer) {
    return switch (layer.kind()) {
      case "residual", "output" -> layer.kind();
      default ->
          (layer.block() == null ? "" : "  ")
              + (layer.shortcut() ? "shortcut: " : "")
              + layer.text();
    };
  }

  private static String shape(List<Integer> lengths) {
    return lengths.stream().map(String::valueOf).collect(Collectors.joining("x"));
  }

  private static String amount(long number) {
    return number == 0 ? "" : QuantityFormat.count(number);
  }
}
