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
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** One search: its progress, its best trial and all trials. */
final class SearchDetailsView extends VBox {
  private final Clock clock;
  private final KeyFigureLabel trialCount;
  private final KeyFigureLabel epochs;
  private final KeyFigureLabel time;
  private final ProgressMeter meter = new ProgressMeter();
  private final Label reason = LabelFactory.wrapped("", "caption");
  private final BestTrialCard best;
  private final TrialsCard trials;
  private final Translations texts;
  private final Label conclusion = LabelFactory.wrapped("", "medium");
  private String useRunId = "";

  SearchDetailsView(PageContext context) {
    this.clock = context.clock();
    this.texts = context.texts();
    this.trialCount = new KeyFigureLabel(texts.get("search.trials"));
    this.epochs = new KeyFigureLabel(texts.get("search.epochsTrained"));
    this.time = new KeyFigureLabel(texts.get("search.time"));
    this.best = new BestTrialCard(context);
    this.trials = new TrialsCard(context);
    meter.setAccessibleText(texts.get("search.progress"));
    HBox figures = new HBox(trialCount, LabelFactory.spacer(), epochs, LabelFactory.spacer(), time);
    TitledCard progress = new TitledCard(texts.get("search.progress"), figures, meter, reason);
    HBox top = new HBox(16, progress, best);
    for (Region card : new Region[] {progress, best}) {
      HBox.setHgrow(card, Priority.ALWAYS);
      card.setPrefWidth(400);
      card.setMinWidth(0);
    }
    top.setMinHeight(Region.USE_PREF_SIZE);
    VBox.setVgrow(trials, Priority.ALWAYS);
    getStyleClass().add("page");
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

  /** Call it regularly, because the elapsed time changes without an answer of the cluster. */
  void showProgress(SearchView search) {
    long running =
        search.trials().stream()
            .filter(
                trial -> trial.state() == RunState.RUNNING || trial.state() == RunState.STARTING)
            .count();
    trialCount.show(
        texts.get("search.doneOfAll", search.endedTrials(), search.runs()),
        running == 0 ? texts.get("search.trials") : texts.get("search.trialsRunning", running));
    epochs.show(
        texts.formats().integer(search.epochsTrained()),
        texts.get(search.goal() == null ? "search.epochsTrained" : "search.valuesLogged"));
    Instant end = Objects.requireNonNullElseGet(search.endedAt(), clock::instant);
    time.show(
        texts.formats().duration(Duration.between(search.submittedAt(), end)), timeCaption(search));
    boolean finished = search.state() == SearchState.FINISHED;
    meter.show(finished ? 1 : (double) search.endedTrials() / Math.max(1, search.runs()));
    reason.setText(ReasonTexts.of(texts, search));
  }

  /** The estimated time left if it is known, or else the time limit. */
  private String timeCaption(SearchView search) {
    Integer minutes = search.minutes();
    return search
        .timeLeft()
        .filter(left -> left.toSeconds() > 0)
        .map(left -> texts.get("search.timeLeft", texts.formats().duration(left)))
        .orElse(minutes == null ? texts.get("search.time") : texts.get("search.timeOf", minutes));
  }
}
