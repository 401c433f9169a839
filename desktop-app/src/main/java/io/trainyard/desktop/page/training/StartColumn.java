package io.trainyard.desktop.page.training;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** The buttons that start a training, what prevents it, and what will happen. */
final class StartColumn extends VBox {
  private static final double WIDTH = 300;

  private final Translations texts;
  private final VBox steps = new VBox(10);
  private final Button start;
  private final Button race;
  private final Label problem = LabelFactory.optional("field-hint", "wrong");

  StartColumn(Translations texts, Runnable onStart, Runnable onRace) {
    super(16);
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
    getChildren().addAll(buttons, explanation);
    Nodes.fixWidth(this, WIDTH);
  }

  void showSteps(TrainingOutlook outlook) {
    List<Node> lines = new ArrayList<>();
    int number = 1;
    for (String step : outlook.steps()) {
      lines.add(LabelFactory.wrapped(number++ + " · " + step, "muted"));
    }
    steps.getChildren().setAll(lines);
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
