package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.ControlError;
import io.trainyard.desktop.text.Translations;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.controlsfx.control.PrefixSelectionComboBox;
import org.jspecify.annotations.Nullable;

/**
 * A column of an uploaded table: its name, a choice of its use, its values and gaps; below them why
 * it is used in this way, or why it cannot be used as the user has chosen.
 */
final class ColumnRow extends ListCell<ColumnPreview> {
  static final double NAME_WIDTH = 124;
  static final double USE_WIDTH = 116;
  static final double GAPS_WIDTH = 44;
  private static final double PADDING = 12;

  private final UploadPreviewViewModel viewModel;
  private final Translations texts;
  private final Label name = LabelFactory.strong("");
  private final PrefixSelectionComboBox<ColumnRole> use = new PrefixSelectionComboBox<>();
  private final Label values = LabelFactory.of("", "muted");
  private final Label gaps = LabelFactory.of("", "muted");
  private final Label note = LabelFactory.of("", "field-hint");
  private final VBox lines;

  ColumnRow(UploadPreviewViewModel viewModel, Translations texts) {
    this.viewModel = viewModel;
    this.texts = texts;
    use.getItems().setAll(ColumnRole.values());
    use.setConverter(new ChoiceNames<>(role -> texts.of("datasets.use.", role)));
    use.setOnAction(event -> chosen());
    Nodes.fixWidth(name, NAME_WIDTH);
    use.setMinWidth(USE_WIDTH);
    use.setMaxWidth(USE_WIDTH);
    Nodes.fillWidth(values);
    values.setMinWidth(0);
    Nodes.fixWidth(gaps, GAPS_WIDTH);
    gaps.setAlignment(Pos.CENTER_RIGHT);
    Nodes.collapseIfHidden(note);
    note.setWrapText(true);
    // A cell asks for the height of its content without saying how wide it may be.
    note.prefWidthProperty().bind(widthProperty().subtract(PADDING));
    note.setMinHeight(USE_PREF_SIZE);
    lines = new VBox(4, LabelFactory.line(10, name, use, values, gaps), note);
    // Otherwise, the longest text would set the width of the list.
    lines.setMinWidth(0);
    lines.setPrefWidth(0);
    getStyleClass().add("column-row");
  }

  /** Also called when this cell shows another column, which changes nothing. */
  private void chosen() {
    ColumnPreview column = getItem();
    ColumnRole wanted = use.getValue();
    if (column != null && wanted != null && wanted != ColumnRole.of(column)) {
      viewModel.use(column, wanted);
    }
  }

  @Override
  protected void updateItem(@Nullable ColumnPreview column, boolean empty) {
    super.updateItem(column, empty);
    if (column == null || empty) {
      setGraphic(null);
      return;
    }
    name.setText(column.name());
    name.setTooltip(new Tooltip(column.name()));
    use.setValue(ColumnRole.of(column));
    use.setAccessibleText(texts.get("datasets.useOf", column.name()));
    values.setText(describeValues(column));
    values.setTooltip(new Tooltip(values.getText()));
    gaps.setText(column.gaps() == 0 ? "" : texts.formats().integer(column.gaps()));
    Optional<ControlError> error = viewModel.error().get().filter(known -> known.isAt(column));
    String reason = Optional.ofNullable(column.reason()).map(texts.importNotes()::of).orElse("");
    note.setText(error.map(ControlError::text).orElse(reason));
    note.setVisible(!note.getText().isEmpty());
    Nodes.mark(note, "wrong", error.isPresent());
    setGraphic(lines);
  }

  /** Returns the range of numbers and dates, or the most frequent words. */
  private String describeValues(ColumnPreview column) {
    if (column.lowest() != null) {
      String highest = Objects.requireNonNullElse(column.highest(), column.lowest());
      return texts.get("datasets.range", column.lowest(), highest, column.example());
    } else if (column.values().isEmpty() || column.hasTexts()) {
      return texts.get("datasets.example", column.example().replaceAll("\\s+", " "));
    }
    String words = String.join(", ", column.values());
    int more = column.distinct() - column.values().size();
    return more > 0 ? texts.get("datasets.moreValues", words, more) : words;
  }
}
