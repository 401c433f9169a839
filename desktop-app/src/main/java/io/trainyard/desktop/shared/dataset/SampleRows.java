package io.trainyard.desktop.shared.dataset;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.desktop.control.LabelFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;

/** Some rows of a table, with the label first. A wide table is scrolled, not squeezed. */
final class SampleRows {
  private static final int MAX_ROWS = 5;
  private static final int MAX_COLUMNS = 30;
  private static final double WIDEST_CELL = 420;

  private SampleRows() {}

  /** Creates the table. The columns name the values of samples that have no cells. */
  static Node of(List<String> columns, List<ItemSample> samples, String label) {
    GridPane grid = new GridPane();
    grid.getStyleClass().add("sample-rows");
    List<ItemSample> shown = samples.stream().limit(MAX_ROWS).toList();
    List<Map<String, String>> rows = shown.stream().map(sample -> cells(columns, sample)).toList();

    String predicted = labelColumn(shown, rows, label);
    addColumn(
        grid,
        predicted,
        IntStream.range(0, rows.size())
            .mapToObj(i -> rows.get(i).getOrDefault(predicted, shown.get(i).label())),
        "predicted");
    rows.stream()
        .flatMap(row -> row.keySet().stream())
        .distinct()
        .filter(name -> !name.equals(predicted))
        .limit(MAX_COLUMNS)
        .forEach(name ->
            addColumn(grid, name, rows.stream().map(row -> row.getOrDefault(name, "")), "given"));
    ScrollPane scroll = new ScrollPane(grid);
    scroll.setFitToHeight(true);
    scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.setMinHeight(Region.USE_PREF_SIZE);
    return scroll;
  }

  /** A stored dataset does not name the column of its classes, but its rows have that cell. */
  private static String labelColumn(
      List<ItemSample> samples, List<Map<String, String>> rows, String fallback) {
    if (samples.isEmpty() || samples.get(0).cells() == null || rows.get(0).containsKey(fallback)) {
      return fallback;
    }
    List<String> equal =
        rows.get(0).keySet().stream()
            .filter(name ->
                IntStream.range(0, rows.size())
                    .allMatch(i -> samples.get(i).label().equals(rows.get(i).get(name))))
            .toList();
    return equal.size() == 1 ? equal.get(0) : fallback;
  }

  private static Map<String, String> cells(List<String> columns, ItemSample sample) {
    Map<String, String> original = sample.cells();
    if (original != null) {
      return original;
    }
    List<String> values = Objects.requireNonNullElse(sample.values(), List.of());
    Map<String, String> cells = new LinkedHashMap<>();
    for (int i = 0; i < values.size(); i++) {
      cells.put(i < columns.size() ? columns.get(i) : String.valueOf(i + 1), values.get(i));
    }
    return cells;
  }

  private static void addColumn(GridPane grid, String name, Stream<String> values, String style) {
    Stream<Label> cells = values.map(value -> cell(value, style));
    grid.addColumn(
        grid.getColumnCount(),
        Stream.concat(Stream.of(cell(name, style, "heading")), cells).toArray(Node[]::new));
  }

  /** As much of a text as fits into a line; the window shows all of it as a tooltip. */
  private static Label cell(String text, String... styles) {
    Label cell = LabelFactory.of(text.replaceAll("\\s+", " "), styles);
    cell.setMaxWidth(WIDEST_CELL);
    return cell;
  }
}
