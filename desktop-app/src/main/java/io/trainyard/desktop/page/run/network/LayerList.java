package io.trainyard.desktop.page.run.network;

import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The table that compares all layers. While one layer is open, it is only the list of their names.
 * It creates rows only for what is visible, so a network may have any depth.
 */
final class LayerList extends VBox {
  private static final double ROW_HEIGHT = 27;
  private static final double NAME_WIDTH = 190;
  static final double MAX_NAME_WIDTH = 340;
  private static final double LETTER_WIDTH = 7;
  private static final double NUMBER_WIDTH = 86;

  /** The padding of a cell and the scroll bar. */
  static final double ROW_MARGINS = 26;

  /** Below this width, the figures need the room of the shapes and parameters. */
  private static final double NARROW = 900;

  private final Translations texts;
  private final ListView<LayerGroup> list = new ListView<>();
  private final ObjectProperty<Overview> overview = new SimpleObjectProperty<>(Overview.EMPTY);
  private final DoubleProperty nameWidth = new SimpleDoubleProperty(NAME_WIDTH);
  private final BooleanProperty open = new SimpleBooleanProperty();
  private final BooleanBinding measured = overview.isNotEqualTo(Overview.EMPTY);

  LayerList(Translations texts) {
    this.texts = texts;
    HBox heading =
        columns(
            LabelFactory.of(texts.get("layers.column.layer"), "layer-column"),
            LabelFactory.of(texts.get("network.column.shape"), "layer-column", "layer-number"),
            LabelFactory.of(texts.get("layers.column.parameters"), "layer-column", "layer-number"),
            Stream.of(LayerFigure.values()).map(this::heading).toList());
    heading.setAlignment(Pos.BOTTOM_LEFT);
    heading.setPadding(new Insets(4, ROW_MARGINS, 3, 0));
    heading.setMinHeight(USE_PREF_SIZE);
    heading.getStyleClass().add("layer-list-heading");
    Nodes.showWhile(heading, open.not());
    buildList();
    getChildren().addAll(heading, list);
    minWidthProperty().bind(Bindings.when(open).then(nameWidth.add(ROW_MARGINS)).otherwise(0));
    prefWidthProperty().bind(minWidthProperty());
  }

  private void buildList() {
    list.setId("network-layers");
    list.setAccessibleText(texts.get("network.layers"));
    list.setFixedCellSize(ROW_HEIGHT);
    list.setMinHeight(2 * ROW_HEIGHT);
    list.prefHeightProperty().bind(Bindings.size(list.getItems()).multiply(ROW_HEIGHT).add(4));
    list.setCellFactory(view -> {
      LayerCell cell = new LayerCell(texts, overview, this);
      cell.setOnMouseClicked(event -> open.set(open.get() || (measured.get() && !cell.isEmpty())));
      return cell;
    });
    list.addEventFilter(
        KeyEvent.KEY_PRESSED,
        key -> {
          if (key.getCode() == KeyCode.ENTER || key.getCode() == KeyCode.SPACE) {
            list.getSelectionModel().select(Math.max(0, list.getFocusModel().getFocusedIndex()));
            open.set(measured.get());
            key.consume();
          }
        });
    setVgrow(list, Priority.ALWAYS);
  }

  /** Lays out a row or the heading, so that their columns line up. */
  HBox columns(Region name, Region shape, Region parameters, List<? extends Region> figures) {
    Stream.of(name.minWidthProperty(), name.prefWidthProperty(), name.maxWidthProperty())
        .forEach(width -> width.bind(nameWidth));
    HBox row = LabelFactory.line(0, name);
    for (Region number : List.of(shape, parameters)) {
      Nodes.fixWidth(number, NUMBER_WIDTH);
      Nodes.showWhile(
          number,
          open.not()
              .and(
                  widthProperty()
                      .greaterThan(nameWidth.add(NARROW - NAME_WIDTH))
                      .or(measured.not())));
      row.getChildren().add(number);
    }
    HBox bars = new HBox(18, figures.toArray(Node[]::new));
    for (Region figure : figures) {
      figure.setMinWidth(0);
      figure.setPrefWidth(NUMBER_WIDTH);
      Nodes.fillWidth(figure);
    }
    HBox.setMargin(bars, new Insets(0, 0, 0, 22));
    Nodes.fillWidth(bars);
    Nodes.showWhile(bars, open.not().and(measured));
    row.getChildren().add(bars);

    return row;
  }

  /** The name of a figure, how to read it, and its scale. */
  private Region heading(LayerFigure figure) {
    Label title = LabelFactory.of(figure.title(texts), "card-title");
    Label help = LabelFactory.wrapped(figure.help(texts), "caption");
    help.setMaxHeight(Double.MAX_VALUE);
    help.setAlignment(Pos.TOP_LEFT);
    setVgrow(help, Priority.ALWAYS);
    StackPane scale = new StackPane();
    scale.setPadding(new Insets(2, 0, 0, FigureBar.NUMBER));
    overview.addListener((o, before, now) -> {
      Nodes.mark(title, "evidence", now.isEvidence(figure));
      Optional.ofNullable(now.axes().get(figure)).ifPresent(axis -> showTicks(scale, axis));
    });
    return new VBox(2, title, help, scale);
  }

  /** The ticks of a figure are at the ends of its scale. */
  private static void showTicks(StackPane scale, ItemAxis axis) {
    scale.getChildren().clear();
    for (ItemAxis.Tick tick : axis.placedTicks()) {
      Label label = LabelFactory.of(tick.label(), "layer-tick");
      StackPane.setAlignment(label, tick.value() == 0 ? Pos.CENTER_LEFT : Pos.CENTER_RIGHT);
      scale.getChildren().add(label);
    }
  }

  void show(List<LayerGroup> layers, Overview now) {
    Nodes.setIfChanged(list.getItems(), layers);
    overview.set(now);
    // The modules of a script have names such as "encoder.layers.0.self_attn.out_proj".
    int letters = layers.stream().mapToInt(layer -> layer.first().name().length()).max().orElse(0);
    nameWidth.set(
        Math.min(MAX_NAME_WIDTH, Math.max(NAME_WIDTH, NAME_WIDTH / 2 + LETTER_WIDTH * letters)));
  }

  /** Whether the selected layer is open. */
  BooleanProperty open() {
    return open;
  }

  ReadOnlyObjectProperty<@Nullable LayerGroup> selected() {
    return list.getSelectionModel().selectedItemProperty();
  }

  void close() {
    open.set(false);
    list.requestFocus();
  }
}
