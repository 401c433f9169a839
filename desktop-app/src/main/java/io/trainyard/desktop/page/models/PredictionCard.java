package io.trainyard.desktop.page.models;

import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.models.PredictionViewModel.DetailsFailure;
import io.trainyard.desktop.page.result.PictureTiles;
import io.trainyard.desktop.text.ClassAccuracyTexts;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;

/** Shows a model and its prediction for the current question. */
final class PredictionCard extends VBox {
  /** Leaves room for the similar training pictures. */
  private static final int CLASSES_ABOVE_PICTURES = 4;

  private final PredictionViewModel prediction;
  private final Translations texts;
  private final Label name = LabelFactory.of("", "card-title");
  private final Label description = LabelFactory.wrapped("", "caption");
  private final Label hint = LabelFactory.wrapped("", "empty-hint");
  private final Label source = LabelFactory.wrapped("", "caption");
  private final ProbabilityBars bars;
  private final Label verdict = LabelFactory.wrapped("", "verdict");
  private final Label number = LabelFactory.of("", "big-title");
  private final PredictionRemarks remarks;
  private final VBox similar = new VBox();
  private final Button retry;
  private final VBox explanation;

  /**
   * Creates the card.
   *
   * @param position position among the cards from 0; selects the colour
   * @param close removes the card
   */
  PredictionCard(PredictionViewModel prediction, int position, Translations texts, Runnable close) {
    this.prediction = prediction;
    this.texts = texts;
    this.bars = new ProbabilityBars(texts.formats());
    // Similar names often differ only at the end.
    name.setWrapText(true);
    name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    name.setMinHeight(USE_PREF_SIZE);
    HBox.setHgrow(name, Priority.ALWAYS);
    getStyleClass().addAll("card", "prediction-card", "series-" + (position + 1));
    Node button = Buttons.icon(Material2AL.CLOSE, texts.get("models.askNoMore"), close);
    HBox head = new HBox(name, LabelFactory.spacer(), button);
    head.getStyleClass().add("card-head");
    this.retry = Buttons.of(texts.get("models.retry"), this::loadDetailsAgain);
    retry.managedProperty().bind(retry.visibleProperty());
    this.explanation = new VBox(number, hint, retry);
    number.managedProperty().bind(number.textProperty().isNotEmpty());
    this.remarks = new PredictionRemarks(texts);
    explanation.getStyleClass().add("prediction-explanation");
    StackPane body = new StackPane(explanation, bars);
    VBox.setVgrow(body, Priority.ALWAYS);
    verdict.managedProperty().bind(verdict.visibleProperty());
    getChildren().addAll(head, description, verdict, body, remarks, similar, source);
    similar.managedProperty().bind(Bindings.isNotEmpty(similar.getChildren()));
    prediction.similar().addListener((property, before, now) -> showSimilar());
    prediction.row().addListener((row, before, now) -> showModel());
    prediction.state().addListener((property, before, now) -> showState());
    prediction.pending().addListener((property, before, now) -> showState());
    prediction.details().addListener((property, before, now) -> showState());
    prediction.detailsFailure().addListener((property, before, now) -> showState());
    showModel();
    showState();
    showSimilar();
  }

  private void showSimilar() {
    SimilarPicturesViewModel.Found found = prediction.similar().get();
    similar.getChildren().clear();
    if (found.failure() != null) {
      String why = texts.get("models.similarFailed", happened(found.failure()));
      similar.getChildren().add(LabelFactory.wrapped(why, "caption"));
    } else if (found.pictures().stream().anyMatch(place -> place.item() != null)) {
      similar.getChildren().add(new PictureTiles(texts).similar(found.pictures()));
    }
  }

  private void showModel() {
    ModelRow row = prediction.row().get();
    name.setText(row.name());
    Score score = row.score();
    Estimate estimate = row.estimate();
    description.setText(
        score == null
            ? texts.get("models.learning", row.kindText(), row.epoch(), row.epochs())
            : texts.get(
                "models.finished",
                row.kindText(),
                estimate == null ? tested(score) : new EstimateTexts(texts).expectation(estimate)));
  }

  private String tested(Score score) {
    ScoreTexts scores = new ScoreTexts(texts, score.metric());
    return scores.get("testOf", scores.value(score));
  }

  private void showState() {
    PredictionState state = prediction.state().get();
    List<ClassAccuracy> classes =
        prediction.details().get().map(ModelDetails::classes).orElse(List.of());
    String problem = new ClassAccuracyTexts(texts).problem(classes);
    PredictedNumber predicted =
        state instanceof PredictionState.Predicted given ? given.prediction().number() : null;
    number.setText(predicted == null ? "" : texts.formats().amount(predicted.value()));
    remarks.show(state);
    verdict.setText(problem);
    verdict.setVisible(!problem.isEmpty());
    // Until there is a question, the space shows how good the answers will be.
    boolean showsAccuracy = state instanceof PredictionState.NoQuestion && !classes.isEmpty();
    boolean showsBars =
        (state instanceof PredictionState.Predicted && predicted == null) || showsAccuracy;
    bars.setVisible(showsBars);
    explanation.setVisible(!showsBars);
    if (state instanceof PredictionState.Predicted result) {
      if (showsBars) {
        bars.show(
            result.prediction(),
            prediction.findsSimilar() ? CLASSES_ABOVE_PICTURES : ProbabilityBars.MAX_CLASSES);
      } else {
        explain(state);
      }
      // Other models answer so quickly that the text would only flicker.
      boolean outdated = hasEncoder() && prediction.pending().get();
      source.setText(outdated ? texts.get("models.asking") : sourceText(result.prediction()));
    } else if (showsAccuracy) {
      bars.show(classes);
      source.setText(texts.get("models.accuracyByClass"));
    } else {
      source.setText("");
      explain(state);
    }
  }

  /** Says why there is no prediction, such as that the model's inputs could not be loaded. */
  private void explain(PredictionState state) {
    Optional<DetailsFailure> failure =
        state instanceof PredictionState.NoQuestion
            ? prediction.detailsFailure().get()
            : Optional.empty();
    hint.setText(
        failure.map(DetailsFailure::failure).map(this::happened).orElseGet(() -> hintText(state)));
    retry.setVisible(failure.isPresent());
    hint.getStyleClass().remove("wrong");
    if (failure.isPresent() || state instanceof PredictionState.Failed) {
      hint.getStyleClass().add("wrong");
    }
  }

  private void loadDetailsAgain() {
    prediction.detailsFailure().get().ifPresent(failure -> failure.retry().run());
  }

  private String hintText(PredictionState state) {
    if (state instanceof PredictionState.Predicted result && result.prediction().number() != null) {
      PredictedNumber answer = result.prediction().number();
      LocalFormats formats = texts.formats();
      return texts.get(
          "models.number", formats.amount(answer.low()), formats.amount(answer.high()));
    }
    if (state instanceof PredictionState.Failed failed) {
      return happened(failed.failure());
    }
    if (state instanceof PredictionState.Predicting) {
      return texts.get(hasEncoder() ? "models.askingEncoder" : "models.asking");
    }
    return texts.get(
        prediction.details().get().isEmpty() ? "models.loading" : "models.nothingToAsk");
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
