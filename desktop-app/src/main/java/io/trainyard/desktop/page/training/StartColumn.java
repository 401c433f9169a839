package io.trainyard.desktop.page.training;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import javafx.beans.InvalidationListener;
import javafx.beans.binding.Bindings;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** The buttons that start a training, what prevents it, and what will happen. */
final class StartColumn extends StackPane {
  private static final double MARGIN = 20;
  private static final double WIDTH = 300;

  private final Translations texts;
  private final VBox column = new VBox(16);
  private final VBox steps = new VBox(10);
  private final Button start;
  private final Button race;
  private final Label problem = LabelFactory.optional("field-hint", "wrong");

  StartColumn(Translations texts, Runnable onStart, Runnable onRace) {

    this.texts = texts;
    start = Buttons.primary(Material2MZ.PLAY_ARROW, texts.get("training.start"), onStart);
    race = Buttons.of("", onRace);
    arrange();
  }

  private void arrange() {
    start.setId("start");
    start.setMaxWidth(Double.MAX_VALUE);
    start.setDefaultButton(true);
    race.setMaxWidth(Double.MAX_VALUE);
    race.setId("race");
    Nodes.collapseIfHidden(race);
    problem.setMaxWidth(Double.MAX_VALUE);
    problem.setAlignment(Pos.CENTER);
    problem.setId("start-problem");
    // Above the explanation, the buttons are visible in a small window, too.
    VBox buttons = new VBox(8, start, race, problem);
    TitledCard explanation = new TitledCard(texts.get("training.will"), steps);
    VBox.setVgrow(explanation, Priority.ALWAYS);
    column.getChildren().addAll(buttons, explanation);
    column.setMaxHeight(USE_PREF_SIZE);
    Nodes.fixWidth(column, WIDTH);
    getChildren().add(column);
    setAlignment(Pos.TOP_CENTER);
  }

  /** Stays visible while the page scrolls. The row is the part of the page that contains it. */
  void follow(ScrollPane scroll, Region page, Region row) {
    // Without scrolling, the column reaches to the lower edge of the window, like the form.
    // Each layout sets the viewport anew. A binding, or setMinHeight, would then ask for the next
    // layout even with the same height, for ever.
    InvalidationListener stretch =
        changed ->
            column
                .minHeightProperty()
                .set(
                    Math.max(
                        0, scroll.getViewportBounds().getHeight() - row.getLayoutY() - MARGIN));
    scroll.viewportBoundsProperty().addListener(stretch);
    row.layoutYProperty().addListener(stretch);
    column
        .translateYProperty()
        .bind(
            Bindings.createDoubleBinding(
                () -> offset(scroll.getViewportBounds(), scroll.getVvalue(), page, row),
                scroll.viewportBoundsProperty(),
                scroll.vvalueProperty(),
                page.heightProperty(),
                row.layoutYProperty(),
                heightProperty(),
                column.heightProperty()));
  }

  private double offset(Bounds viewport, double scrolled, Region page, Region row) {
    double hidden = scrolled * Math.max(0, page.getHeight() - viewport.getHeight());
    double free = Math.max(0, getHeight() - column.getHeight());
    return Math.max(0, Math.min(free, hidden + MARGIN - row.getLayoutY()));
  }

  void showSteps(TrainingOutlook outlook) {
    steps.getChildren().clear();
    int number = 1;
    for (String step : outlook.steps()) {
      steps.getChildren().add(LabelFactory.wrapped(number++ + " · " + step, "muted"));
    }
  }

  /** Offers a race only between several models. */
  void showButtons(boolean disabled, int racers) {
    start.setDisable(disabled);
    race.setDisable(disabled);
    race.setText(texts.get("training.race", racers));
    race.setVisible(racers > 1);
  }

  void showProblem(String text) {
    problem.setText(text);
  }
}
