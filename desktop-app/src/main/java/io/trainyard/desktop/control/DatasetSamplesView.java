package io.trainyard.desktop.control;

import io.trainyard.contract.dataset.ItemSample;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Sample items: images, or the first rows of a table. */
public final class DatasetSamplesView {
  private static final int MAX_ROWS = 6;
  private static final int MAX_COLUMNS = 8;
  private static final double PICTURE_SIZE = 36;
  private static final double TEXT_WIDTH = 180;

  private final VBox content = new VBox();

  public Node node() {
    return content;
  }

  public void show(List<String> columns, List<ItemSample> samples) {
    boolean pictures = samples.stream().anyMatch(sample -> sample.png() != null);
    content.getChildren().setAll(pictures ? pictures(samples) : table(columns, samples));
  }

  public void clear() {
    content.getChildren().clear();
  }

  private static Node pictures(List<ItemSample> samples) {
    FlowPane pane = new FlowPane(5, 8);
    for (ItemSample sample : samples) {
      Image image = new Image(new ByteArrayInputStream(sample.picture()));
      ImageView view = new ImageView(image);
      view.setPreserveRatio(true);
      view.setFitWidth(PICTURE_SIZE);
      view.setFitHeight(PICTURE_SIZE);
      // Smoothing would blur small images when they are enlarged.
      view.setSmooth(image.getWidth() > PICTURE_SIZE);
      HBox frame = new HBox(view);
      frame.getStyleClass().add("sample");
      frame.setAccessibleText(sample.label());
      Tooltip.install(frame, new Tooltip(sample.label()));
      pane.getChildren().add(frame);
    }
    return pane;
  }

  private static Node table(List<String> columns, List<ItemSample> samples) {
    GridPane grid = new GridPane();
    grid.setHgap(18);
    grid.setVgap(5);
    List<String> texts =
        samples.isEmpty() ? List.of() : List.copyOf(textsOf(samples.get(0)).keySet());
    // The last columns are the lengths of the texts.
    int shown = Math.max(0, Math.min(MAX_COLUMNS, columns.size()) - texts.size());
    for (int column = 0; column < texts.size(); column++) {
      grid.add(LabelFactory.caption(texts.get(column)), column, 0);
    }
    for (int column = 0; column < shown; column++) {
      grid.add(whole(LabelFactory.caption(columns.get(column))), texts.size() + column, 0);
    }
    for (int row = 0; row < Math.min(MAX_ROWS, samples.size()); row++) {
      ItemSample sample = samples.get(row);
      List<String> values = sample.values() == null ? List.of() : sample.values();
      for (int column = 0; column < texts.size(); column++) {
        grid.add(text(textsOf(sample).getOrDefault(texts.get(column), "")), column, row + 1);
      }
      for (int column = 0;
          column < Math.min(texts.isEmpty() ? MAX_COLUMNS : shown, values.size());
          column++) {
        Label cell = whole(LabelFactory.of(values.get(column), "sample-row"));
        grid.add(cell, texts.size() + column, row + 1);
      }
      grid.add(whole(LabelFactory.strong(sample.label())), MAX_COLUMNS, row + 1);
    }
    ScrollPane scroll = new ScrollPane(grid);
    scroll.setFitToHeight(true);
    scroll.setFitToWidth(!texts.isEmpty());
    scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    return scroll;
  }

  private static Map<String, String> textsOf(ItemSample sample) {
    return Objects.requireNonNullElse(sample.texts(), Map.of());
  }

  /** As much of a text as fits into a line; its tooltip has all of it. */
  private static Label text(String text) {
    Label cell = LabelFactory.of(text.replaceAll("\\s+", " "), "muted");
    cell.setMinWidth(TEXT_WIDTH);
    Tooltip whole = new Tooltip(text);
    whole.setWrapText(true);
    whole.setMaxWidth(3 * TEXT_WIDTH);
    cell.setTooltip(whole);
    return cell;
  }

  /** A wide table is scrolled, not squeezed. */
  private static Label whole(Label label) {
    label.setMinWidth(Label.USE_PREF_SIZE);
    return label;
  }
}
