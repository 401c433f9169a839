package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.label.LabelPresenter;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.shared.change.SimilarPicturesRow;
import io.trainyard.desktop.shared.explain.SteppedRequest;
import io.trainyard.desktop.shared.model.PredictionViewModel.DetailsFailure;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;

/** Shows a model and its prediction for the current question. */
final class PredictionCard extends VBox {
  /** With only this many classes, there is room for the similar training pictures. */
  private static final int CLASSES_ABOVE_PICTURES = 4;

  /** Most answers come sooner, and a note that they are pending would only flicker. */
  private static final Duration PATIENCE = Duration.millis(300);

  private final PredictionViewModel prediction;
  private final Translations texts;
  private final Label name = LabelFactory.of("", "card-title");
  private final Label description = LabelFactory.wrapped("", "caption");
  private final Label hint = LabelFactory.optional("answer-hint");
  private final Label source = LabelFactory.wrapped("", "caption");
  private final ProbabilityBars bars;
  private final Label verdict = LabelFactory.optional("verdict");
  private final Label answer = LabelFactory.optional("big-title", "answer");
  private final PauseTransition patience = new PauseTransition(PATIENCE);
  private final VBox body;
  private final PredictionRemarks remarks;
  private final VBox similar = new VBox();
  private final Button retry;
  private boolean answers = true;

  /** The position, from 0, selects the colour. {@code close} is null for the only card. */
  PredictionCard(
      PredictionViewModel prediction, int position, Translations texts, @Nullable Runnable close) {
    this.prediction = prediction;
    this.texts = texts;
    this.bars = new ProbabilityBars(texts.formats());
    // Similar names often differ only at the end.
    name.setWrapText(true);
    name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    name.setMinHeight(USE_PREF_SIZE);
    HBox.setHgrow(name, Priority.ALWAYS);
    getStyleClass().addAll("card", "prediction-card", "series-" + (position + 1));
    HBox head = new HBox(name, LabelFactory.spacer());
    if (close != null) {
      head.getChildren().add(Buttons.icon(Material2AL.CLOSE, texts.get("models.askNoMore"), close));
    }
    head.getStyleClass().add("card-head");
    this.retry = Buttons.of(texts.get("models.retry"), this::tryAgain);
    Nodes.collapseIfHidden(retry);
    this.remarks = new PredictionRemarks(texts);
    this.body = new VBox(6, answer, hint, retry, remarks, bars, similar);
    body.getStyleClass().add("prediction-body");

    Nodes.collapseIfHidden(bars);
    ScrollPane scroll = Nodes.scrolling(body);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    VBox.setVgrow(scroll, Priority.ALWAYS);
    getChildren().addAll(head, description, verdict, scroll, source);
    patience.setOnFinished(event -> showPending());
    similar.managedProperty().bind(Bindings.isNotEmpty(similar.getChildren()));
    prediction.similar().state().addListener((property, before, now) -> showSimilar());

    prediction.row().addListener((row, before, now) -> showModel());
    prediction.state().addListener((property, before, now) -> showState());
    prediction.pending().addListener((property, before, now) -> showState());
    prediction.details().addListener((property, before, now) -> showState());
    prediction.detailsFailure().addListener((property, before, now) -> showState());
    showModel();
    showState();
    showSimilar();
  }

  /** Shows this part in place of the answer. */
  void answerWith(Node part) {
    answers = false;
    body.getChildren().add(part);
    showState();
  }

  private void showSimilar() {
    List<AssessedItem.Place> found = prediction.similar().answer().get().orElse(List.of());
    similar.getChildren().clear();
    if (prediction.similar().state().get() instanceof SteppedRequest.State.Failed failed) {
      String why = texts.get("models.similarFailed", happened(failed.failure()));
      similar.getChildren().add(LabelFactory.wrapped(why, "caption"));
    } else if (found.stream().anyMatch(place -> place.item() != null)) {
      similar.getChildren().add(new SimilarPicturesRow(texts, found));
    }
  }

  private void showModel() {
    ModelRow row = prediction.row().get();
    name.setText(row.name());
    Score score = row.score();
    Estimate estimate = row.estimate();
    description.setText(
        score == null
            ? texts.get("models.learning", row.kindText(texts), row.epoch(), row.epochs())
            : texts.get(
                "models.finished",
                row.kindText(texts),
                estimate == null ? tested(score) : new EstimateTexts(texts).expectation(estimate)));
  }

  private String tested(Score score) {
    ScoreTexts scores = new ScoreTexts(texts, score.metric());
    return scores.get("testOf", scores.value(score));
  }

  private void showState() {
    PredictionState state = prediction.state().get();
    ModelDetails details = prediction.details().get().orElse(ModelDetails.UNKNOWN);
    List<ClassAccuracy> classes = details.classes();
    LabelPresenter presenter = LabelPresenters.of(details.label());
    Estimate estimate = prediction.row().get().estimate();
    verdict.setText(
        estimate != null && estimate.rare() != null ? "" : presenter.problem(texts, classes));
    answer.setText("");
    source.setText("");
    bars.setVisible(false);
    body.getStyleClass().remove("stale");
    // An answer to a guessed cell would be taken for one to the typed cell.
    boolean readable = state.unreadableColumns().isEmpty();
    remarks.show(readable ? state : new PredictionState.NoQuestion());
    explain(state);
    if (state instanceof PredictionState.Predicted result && readable) {
      source.setText(sourceText(result.prediction()));
      if (answers) {
        showAnswer(result.prediction().asItem());
      }
    } else if (state instanceof PredictionState.NoQuestion && !classes.isEmpty()) {
      // Until there is a question, the space shows how good the answers will be.
      bars.show(classes);
      bars.setVisible(true);
      long items = classes.stream().mapToLong(ClassAccuracy::items).sum();
      hint.setText(presenter.text(texts, "models.accuracyByClass", items));
    }
    awaitAnswer();
  }

  private void showAnswer(ItemPrediction result) {
    LabelPresenter presenter = LabelPresenters.of(result);
    String value = presenter.answer(texts, result);
    List<String> given = presenter.given(result);
    boolean hasClasses = !result.classes().isEmpty();
    answer.setText(
        prediction
            .details()
            .get()
            .flatMap(details -> details.items().labelName())
            .filter(label -> !hasClasses || !given.isEmpty())
            .map(label -> label + ": " + value)
            .orElse(value));
    hint.setText(presenter.hint(texts, result));
    if (hasClasses) {
      int shown = prediction.findsSimilar() ? CLASSES_ABOVE_PICTURES : ProbabilityBars.MAX_CLASSES;
      bars.show(result.classes().stream().limit(shown).toList(), given);
      bars.setVisible(true);
    }
  }

  private void awaitAnswer() {
    patience.stop();
    if (prediction.pending().get()
        && prediction.state().get() instanceof PredictionState.Predicted) {
      if (hasEncoder()) {
        showPending();
      } else {
        patience.playFromStart();
      }
    }
  }

  /** Marks the prediction on the card as belonging to the previous question. */
  private void showPending() {
    source.setText(texts.get("models.asking"));
    body.getStyleClass().add("stale");
  }

  /** Says why there is no prediction, such as that the model's inputs could not be loaded. */
  private void explain(PredictionState state) {
    Optional<DetailsFailure> failure =
        state instanceof PredictionState.NoQuestion
            ? prediction.detailsFailure().get()
            : Optional.empty();
    hint.setText(
        failure.map(DetailsFailure::failure).map(this::happened).orElseGet(() -> hintText(state)));
    retry.setVisible(failure.isPresent() || state instanceof PredictionState.Failed);
    Nodes.mark(
        hint,
        "wrong",
        failure.isPresent()
            || state instanceof PredictionState.Failed
            || !state.unreadableColumns().isEmpty());
  }

  private void tryAgain() {
    prediction
        .detailsFailure()
        .get()
        .ifPresentOrElse(failure -> failure.retry().run(), prediction::askAgain);
  }

  private String hintText(PredictionState state) {
    if (state instanceof PredictionState.Predicted) {
      List<String> columns = state.unreadableColumns();
      return columns.isEmpty() ? "" : texts.get("models.unreadable", String.join(", ", columns));
    }
    if (state instanceof PredictionState.Failed failed) {
      return happened(failed.failure());
    }
    if (state instanceof PredictionState.Predicting) {
      return texts.get(hasEncoder() ? "models.askingEncoder" : "models.asking");
    }
    return texts.get(
        prediction
            .details()
            .get()
            .map(details -> details.items().hintKey())
            .orElse("models.loading"));
  }

  private boolean hasEncoder() {
    return prediction.row().get().encoder() != null;
  }

  private String happened(Exception failure) {
    return FailureMessage.of(texts, failure).happened();
  }

  private String sourceText(Prediction result) {
    String took = texts.formats().millis(result.milliseconds());
    return result.stage() == Prediction.Stage.FINAL
        ? texts.get("models.fromModel", took)
        : texts.get("models.fromCheckpoint", texts.formats().integer(result.iteration()), took);
  }
}
