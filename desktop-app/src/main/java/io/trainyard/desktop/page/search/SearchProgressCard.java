package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.control.KeyFigureLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/** How far a search is. */
final class SearchProgressCard extends TitledCard {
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
                minutes == null ? texts.get("search.time") : texts.get("search.timeOf", minutes)));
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
