package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.SearchConclusion;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.KeyFigureLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Clock;
import java.time.Instant;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** One search: its progress, its best trial and all trials. */
final class SearchDetailsView extends VBox {
  private final Clock clock;
  private final SearchProgressCard progress;
  private final BestTrialCard best;
  private final TrialsCard trials;
  private final Translations texts;
  private final Label conclusion = LabelFactory.wrapped("", "medium");
  private String useRunId = "";

  SearchDetailsView(PageContext context) {
    this.clock = context.clock();
    this.progress = new SearchProgressCard(context.texts());
    this.best = new BestTrialCard(context);
    this.trials = new TrialsCard(context);
    HBox top = new HBox(16, progress, best);
    for (Region card : new Region[] {progress, best}) {
      HBox.setHgrow(card, Priority.ALWAYS);
      card.setPrefWidth(400);
      card.setMinWidth(0);
    }
    top.setMinHeight(Region.USE_PREF_SIZE);
    VBox.setVgrow(trials, Priority.ALWAYS);
    getStyleClass().add("page");
    texts = context.texts();
    Button open =
        Buttons.of(texts.get("search.openAdvised"), () -> context.navigation().openRun(useRunId));

    HBox advice = LabelFactory.line(16, conclusion, LabelFactory.spacer(), open);
    Nodes.showWhile(advice, conclusion.textProperty().isNotEmpty());
    getChildren().addAll(advice, top, trials);
  }

  void show(SearchView search) {
    SearchConclusion end = search.conclusion();
    conclusion.setText(end == null ? "" : new EstimateTexts(texts).conclusion(end));
    useRunId = end == null ? "" : end.useRunId();
    best.show(search);
    trials.show(search);
    showProgress(search);
  }

  /** Shows the time, which changes without an answer of the cluster. */
  void showProgress(SearchView search) {
    progress.show(search, clock.instant());
  }

  /** How far a search is. */
  private static final class SearchProgressCard extends TitledCard {
    private final Translations texts;
    private final KeyFigureLabel trials;
    private final KeyFigureLabel epochs;
    private final KeyFigureLabel time;
    private final ProgressMeter meter = new ProgressMeter();
    private final Label reason = LabelFactory.wrapped("", "caption");

    SearchProgressCard(Translations texts) {
      super(texts.get("search.progress"));
      this.texts = texts;
      trials = new KeyFigureLabel(texts.get("search.trials"));
      epochs = new KeyFigureLabel(texts.get("search.epochsTrained"));
      time = new KeyFigureLabel(texts.get("search.time"));
      meter.setAccessibleText(texts.get("search.progress"));
      HBox figures = new HBox(trials, LabelFactory.spacer(), epochs, LabelFactory.spacer(), time);
      getChildren().addAll(figures, meter, reason);
    }

    void show(SearchView search, Instant now) {
      long running = runningTrials(search);
      trials.show(
          texts.get("search.doneOfAll", search.endedTrials(), search.runs()),
          running == 0 ? texts.get("search.trials") : texts.get("search.trialsRunning", running));
      epochs.show(texts.formats().integer(search.epochsTrained()));
      SearchTexts searchTexts = new SearchTexts(texts);
      Integer minutes = search.minutes();
      time.show(
          searchTexts.time(search, now),
          searchTexts
              .timeLeft(search)
              .map(left -> texts.get("search.timeLeft", left))
              .orElse(
                  minutes == null
                      ? texts.get("search.time")
                      : texts.get("search.timeOf", minutes)));
      boolean finished = search.state() == SearchState.FINISHED;
      meter.show(finished ? 1 : (double) search.endedTrials() / Math.max(1, search.runs()));
      reason.setText(ReasonTexts.of(searchTexts.texts(), search));
    }

    private static long runningTrials(SearchView search) {
      return search.trials().stream()
          .filter(trial -> trial.state() == RunState.RUNNING || trial.state() == RunState.STARTING)
          .count();
    }
  }
}
