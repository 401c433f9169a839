package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import javafx.scene.control.Button;
import javafx.scene.control.TableCell;
import javafx.scene.control.Tooltip;
import javafx.scene.paint.Color;
import javafx.scene.shape.Circle;
import org.jspecify.annotations.Nullable;

/** The colour of a run in the charts, which is also the button that shows or hides its curve. */
final class CurveToggleCell extends TableCell<RunRow, RunEntry> {
  private static final double RADIUS = 5;

  private final Translations texts;
  private final ActiveTheme theme;
  private final ChartedRuns charted;
  private final Circle dot = new Circle(RADIUS);
  private final Button button = new Button("", dot);
  private final Tooltip tooltip = new Tooltip();

  CurveToggleCell(Translations texts, ActiveTheme theme, ChartedRuns charted) {
    this.texts = texts;
    this.theme = theme;
    this.charted = charted;
    button.getStyleClass().addAll("quiet", "curve-toggle");
    button.setFocusTraversable(false);
    button.setTooltip(tooltip);
    button.setOnAction(event -> charted.toggle(getItem().run().runId()));
    charted.coloursProperty().addListener((o, before, now) -> showColour());
    theme.theme().addListener((o, before, now) -> showColour());
  }

  @Override
  protected void updateItem(@Nullable RunEntry entry, boolean empty) {
    super.updateItem(entry, empty);
    setGraphic(entry == null || empty ? null : button);
    showColour();
  }

  private void showColour() {
    RunEntry entry = getItem();
    if (entry == null) {
      return;
    }
    RunView run = entry.run();
    Integer colour = charted.colours().get(run.runId());
    dot.setFill(colour == null ? Color.TRANSPARENT : theme.palette().series(colour));
    dot.setStroke(
        colour == null ? theme.palette().colour("faint") : theme.palette().series(colour));
    String action =
        texts.get(colour == null ? "runs.showCurve" : "runs.hideCurve", RunTexts.name(run));
    button.setAccessibleText(action);
    tooltip.setText(action);
  }
}
