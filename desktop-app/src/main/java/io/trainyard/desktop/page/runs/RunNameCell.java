package io.trainyard.desktop.page.runs;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.shared.runs.RunEntryTexts;
import io.trainyard.desktop.shared.runs.RunGroup;
import io.trainyard.desktop.text.LocalFormats;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.TableCell;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** The name of a run, or the name of a group with a button that shows its runs. */
final class RunNameCell extends TableCell<RunRow, RunEntry> {
  private static final PseudoClass IN_GROUP = PseudoClass.getPseudoClass("in-group");

  private final RunEntryTexts texts;
  private final FontIcon arrow = new FontIcon(Material2AL.CHEVRON_RIGHT);
  private final Button toggle = new Button("", arrow);
  private final Label title = LabelFactory.strong("");
  private final Label size = LabelFactory.caption("");
  private final Label script = LabelFactory.caption("");
  private final HBox group = new HBox(4, toggle, title, size);

  RunNameCell(RunEntryTexts texts, Consumer<RunRow> toggleGroup) {
    this.texts = texts;
    getStyleClass().add("strong");
    toggle.getStyleClass().addAll("quiet", "group-toggle");
    toggle.setFocusTraversable(false);
    toggle.setOnAction(event -> toggleGroup.accept(getTableRow().getItem()));
    // Names often differ only at their ends.
    setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    title.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    size.setMinWidth(Label.USE_PREF_SIZE);
    group.setAlignment(Pos.CENTER_LEFT);
    group.setMinWidth(0);
    setGraphicTextGap(8);
    script.maxWidthProperty().bind(widthProperty().multiply(0.45));
  }

  @Override
  protected void updateItem(@Nullable RunEntry entry, boolean empty) {
    super.updateItem(entry, empty);
    setText(null);
    setContentDisplay(ContentDisplay.LEFT);
    setGraphic(null);
    setTooltip(null);
    boolean listed = !empty && getIndex() < getTableView().getItems().size();
    pseudoClassStateChanged(
        IN_GROUP, listed && getTableView().getItems().get(getIndex()).isInGroup());
    if (entry == null || empty) {
      return;
    }
    RunGroup shown = entry.group();
    if (shown == null) {
      setText(texts.title(entry));
      // A short or narrow list has no columns for the model and the progress.
      // A trial's search names its script, and its long name needs the room.
      if (entry.run().script() != null && entry.run().trial() == null) {
        String step = texts.progressText(entry);
        script.setText(
            texts.texts().modelNames().of(entry.run())
                + (step.equals(LocalFormats.NONE) ? "" : " · " + step));
        setGraphic(script);
        setContentDisplay(ContentDisplay.RIGHT);
      }
      return;
    }
    arrow.setIconCode(shown.open() ? Material2AL.EXPAND_MORE : Material2AL.CHEVRON_RIGHT);
    toggle.setAccessibleText(
        texts.texts().get(shown.open() ? "runs.fold" : "runs.unfold", shown.title()));
    title.setText(shown.title());
    size.setText(texts.size(shown));
    setGraphic(group);
    setTooltip(new Tooltip(texts.texts().get("runs.groupHint", shown.title())));
  }
}
