package io.trainyard.desktop.page.search;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.KeyFigureLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.shared.script.ResumeDialog;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** The best trial so far, and at the end its label and the command that repeats it. */
final class BestTrialCard extends TitledCard {
  private static final int COMPARED_TRIALS = 10;

  private final PageContext context;
  private final Translations texts;
  private final SearchTexts searchTexts;
  private final KeyFigureLabel score;
  private final Label settings = LabelFactory.wrapped("", "medium");
  private final Label noise = LabelFactory.optional("caption");
  private final StatePill label = new StatePill();
  private final Button open;
  private final Button compare;
  private final Button resume;
  private final TextField command = new TextField();
  private final HBox commandLine;
  private String bestRunId = "";
  private List<String> compared = List.of();

  BestTrialCard(PageContext context) {
    super(context.texts().get("search.best"));
    this.context = context;
    this.texts = context.texts();
    this.searchTexts = new SearchTexts(texts);
    score = new KeyFigureLabel(ScoreTexts.usual(texts).get("validation"));
    open =
        Buttons.withId(
            "open-best",
            texts.get("search.openRun"),
            () -> context.navigation().openRun(bestRunId));
    compare =
        Buttons.withId(
            "compare-best",
            texts.get("search.compare"),
            () -> context.navigation().compare(compared));
    resume = Buttons.withId("resume-best", texts.get("search.resume"), this::resume);
    command.setEditable(false);
    command.setId("search-command");
    command.setAccessibleText(texts.get("search.command"));
    command.getStyleClass().add("mono");
    HBox.setHgrow(command, Priority.ALWAYS);
    Button copy =
        Buttons.icon(Material2OutlinedAL.CONTENT_COPY, texts.get("search.copy"), this::copy);
    copy.setId("copy-command");
    commandLine = LabelFactory.line(4, command, copy);
    Nodes.collapseIfHidden(commandLine, label);
    score.setMinWidth(KeyFigureLabel.USE_PREF_SIZE);
    getChildren()
        .addAll(
            LabelFactory.line(8, score, LabelFactory.spacer(), compare, resume, open),
            settings,
            noise,
            commandLine);
    withAction(label);
  }

  void show(SearchView search) {
    bestRunId = search.bestRunId() == null ? "" : search.bestRunId();
    open.setDisable(bestRunId.isEmpty());
    Score best = search.bestScore();
    Double value = best == null ? search.bestValue() : Double.valueOf(best.value());
    score.show(searchTexts.result(search, value), searchTexts.goal(search));
    compared =
        search.trials().stream()
            .filter(trial -> SearchTexts.result(trial) != null)
            .sorted(
                Comparator.comparing((TrialView trial) -> !trial.runId().equals(bestRunId))
                    .thenComparing(search.bestFirst()))
            .limit(COMPARED_TRIALS)
            .map(TrialView::runId)
            .toList();
    Nodes.setShown(
        resume,
        search.script() != null
            && search.endedAt() != null
            && !bestRunId.isEmpty()
            && context.snapshot().me().name().equals(Person.nameOf(search.submittedBy())));
    compare.setDisable(compared.size() < 2);
    settings.setText(
        search.trials().stream()
            .filter(trial -> trial.runId().equals(bestRunId))
            .findFirst()
            .map(TrialView::settings)
            .map(searchTexts::settings)
            .orElse(bestRunId.isEmpty() ? texts.get("search.noBest") : ""));
    List<Integer> close = search.withinNoise();
    noise.setText(
        close.isEmpty() ? "" : texts.get("search.withinNoise", close.size(), close.get(0)));
    label.setVisible(search.label() != null);
    label.show(StatusTone.SUCCESS, String.valueOf(search.label()));
    commandLine.setVisible(search.command() != null);
    if (search.command() != null && !search.command().equals(command.getText())) {
      command.setText(search.command());
    }
  }

  private void resume() {
    ResumeDialog.show(context, getScene().getWindow(), bestRunId);
  }

  private void copy() {
    ClipboardText.copy(command.getText());
    context.inform(texts.get("search.copied"), command.getText());
  }
}
