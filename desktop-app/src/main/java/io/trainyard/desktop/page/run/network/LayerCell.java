package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.model.LayerView;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.network.NetworkDiagram;
import io.trainyard.desktop.text.Translations;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/** A row of the overview: a layer, its shape and parameters, and a bar for each figure. */
final class LayerCell extends ListCell<LayerGroup> {
  private static final double BLOCK_INDENT = 12;

  private final Translations texts;
  private final ObservableValue<Overview> overview;
  private final FontIcon warning = new FontIcon(Material2MZ.WARNING);
  private final Label name = LabelFactory.of("", "medium");
  private final Label text = LabelFactory.caption("");
  private final HBox title = LabelFactory.line(6, name, text, warning);
  private final Label shape = LabelFactory.of("", "layer-number");
  private final Label parameters = LabelFactory.of("", "layer-number");
  private final Map<LayerFigure, FigureBar> bars = new EnumMap<>(LayerFigure.class);
  private final HBox row;

  LayerCell(Translations texts, ObservableValue<Overview> overview, LayerList list) {
    this.texts = texts;
    this.overview = overview;
    Stream.of(LayerFigure.values()).forEach(figure -> bars.put(figure, new FigureBar(figure)));
    name.setMinWidth(USE_PREF_SIZE);
    name.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
    name.setMaxWidth(LayerList.MAX_NAME_WIDTH - 3 * BLOCK_INDENT);
    Nodes.collapseIfHidden(warning);
    row = list.columns(title, shape, parameters, List.copyOf(bars.values()));
    row.prefWidthProperty().bind(list.widthProperty().subtract(LayerList.ROW_MARGINS));
    row.setMaxWidth(USE_PREF_SIZE);
    overview.addListener((o, before, now) -> show());
    // The row has the width of the list, so the cell must not ask for one.
    setPrefWidth(0);
  }

  @Override
  protected void updateItem(@Nullable LayerGroup layer, boolean empty) {
    super.updateItem(layer, empty);
    show();
  }

  private void show() {
    LayerGroup layer = getItem();
    setGraphic(layer == null ? null : row);
    if (layer == null) {
      return;
    }
    LayerView first = layer.first();
    name.setText(layer.name(overview.getValue().findings()));
    text.setText(first.shortcut() ? texts.get("network.shortcut") : layer.text());
    title.setPadding(new Insets(0, 0, 0, first.block() == null ? 0 : BLOCK_INDENT));
    shape.setText(NetworkDiagram.shapeOf(first.outputShape()));
    parameters.setText(first.parameters() == 0 ? "" : texts.formats().integer(first.parameters()));
    warning.setVisible(overview.getValue().isNamed(layer));
    StringJoiner spoken = new StringJoiner(", ").add(name.getText()).add(layer.text());
    if (warning.isVisible()) {
      spoken.add(texts.get("network.named"));
    }
    bars.forEach((figure, bar) -> show(layer, figure, bar).ifPresent(spoken::add));
    setAccessibleText(spoken.toString());
  }

  /** Returns what a screen reader says about the figure. */
  private Optional<String> show(LayerGroup layer, LayerFigure figure, FigureBar bar) {
    Overview now = overview.getValue();
    Optional<Double> value = layer.read(now.sample(), figure::of);
    bar.setVisible(value.isPresent());
    Nodes.mark(bar, "evidence", now.isEvidence(figure));
    value.ifPresent(it ->
        bar.show(
            Objects.requireNonNull(now.axes().get(figure)),
            now.usual(),
            it,
            figure.format(texts, it)));
    return value.map(it -> figure.title(texts) + " " + figure.format(texts, it));
  }
}
