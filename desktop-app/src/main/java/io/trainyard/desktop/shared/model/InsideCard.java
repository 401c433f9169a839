package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.kind.ModelItems.Parts;
import io.trainyard.desktop.shared.explain.AnswerPane;
import io.trainyard.desktop.text.Translations;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows where a model looks in the item that it has answered, or what its layers make of it. */
final class InsideCard extends VBox {
  private final PredictionViewModel model;
  private final ModelApi api;
  private final Translations texts;
  private final ObservableBooleanValue seen;
  private final AnswerPane<Explanation> explanation;
  private final AnswerPane<LayerImages> activations;
  private final Label waiting = LabelFactory.optional("answer-hint");
  private final ToggleButton where;
  private final ToggleButton layers;
  private final InvalidationListener listener = any -> update();
  private @Nullable ModelQuestion asked;

  /** It asks only while it is {@code seen}, because the answers take time from the training. */
  InsideCard(
      PredictionViewModel model, ModelApi api, PageContext context, ObservableBooleanValue seen) {
    this.model = model;
    this.api = api;
    this.texts = context.texts();
    this.seen = seen;
    this.explanation = AnswerPane.ofExplanation(context.tasks(), texts);
    this.activations = AnswerPane.ofActivations(context.tasks(), texts);
    CardTabs tabs = new CardTabs();
    this.where = tabs.add("", () -> open(explanation));
    this.layers = tabs.add(texts.get("explain.activations"), () -> open(activations));
    where.setId("try-explanation");
    layers.setId("try-activations");
    getStyleClass().addAll("card", "inside-card");
    getChildren().add(tabs);
    Nodes.collapseIfHidden(this, layers);
    Stream.of(model.state(), model.details(), seen).forEach(value -> value.addListener(listener));
    tabs.select(0);
  }

  private void open(Node pane) {
    setVgrow(pane, Priority.ALWAYS);
    getChildren().setAll(getChildren().get(0), waiting, pane);
    clear();
    update();
  }

  private void update() {
    Parts parts = model.details().get().map(details -> details.items().parts()).orElse(Parts.NONE);
    PredictionState state = model.state().get();
    boolean answered =
        state instanceof PredictionState.Predicted && state.unreadableColumns().isEmpty();
    setVisible(parts != Parts.NONE);
    layers.setVisible(parts == Parts.REGIONS);
    String key = parts == Parts.WORDS ? "explain.words" : "explain.picture";
    where.setText(texts.get(key));
    waiting.setText(
        answered
            ? ""
            : texts.get(layers.isSelected() ? "explain.activations.waiting" : key + ".waiting"));
    boolean wanted = seen.get() && answered && isVisible();
    model.question().filter(any -> wanted).ifPresentOrElse(this::ask, this::clear);
  }

  private void ask(ModelQuestion question) {
    String run = model.runId();
    if (question.equals(asked)) {
      (where.isSelected() ? explanation : activations).refresh();
    } else if (where.isSelected()) {
      explanation.ask(step -> question.explain(api, run, step));
    } else if (question instanceof ModelQuestion.FileItem picture) {
      activations.ask(step -> api.activations(run, picture.file().get()));
    }
    asked = question;
  }

  /** Stops asking for good. */
  void close() {
    Stream.of(model.state(), model.details(), seen)
        .forEach(value -> value.removeListener(listener));
    clear();
  }

  private void clear() {
    asked = null;
    explanation.clear();
    activations.clear();
  }
}
