package io.trainyard.desktop.shared.explain;

import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.shared.explain.SteppedRequest.State;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.function.Function;
import java.util.function.IntFunction;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Shows what the master says about an item, with its progress or failure. Use it on the JavaFX
 * thread.
 */
public final class AnswerPane<T> extends VBox {
  private final Translations texts;
  private final SteppedRequest<T> request;
  private final StackPane content = new StackPane();
  private final ProgressMeter meter = new ProgressMeter();
  private final Label problem = LabelFactory.optional("danger-text");
  private final Button retry;
  private final HBox progress;

  private AnswerPane(Translations texts, SteppedRequest<T> request, Function<T, Node> draw) {
    super(6);
    this.texts = texts;
    this.request = request;
    this.retry = Buttons.small(texts.get("models.retry"), request::retry);
    this.progress =
        LabelFactory.line(
            8,
            LabelFactory.muted(texts.get("explain.working")),
            meter,
            Buttons.small(texts.get("explain.cancel"), request::cancel));
    Nodes.fillWidth(meter);
    Nodes.collapseIfHidden(retry, progress);
    meter.setMaxHeight(USE_PREF_SIZE);
    content.setMinSize(0, 0);
    content.setAlignment(Pos.TOP_LEFT);
    setVgrow(content, Priority.ALWAYS);
    getChildren().addAll(problem, retry, content, progress);
    request
        .answer()
        .addListener(
            (o, before, now) -> content.getChildren().setAll(now.map(draw).stream().toList()));
    request.state().addListener((o, before, now) -> showState(now));
    showState(request.state().get());
  }

  /** Creates a pane for a heat map, or for the words that decide. */
  public static AnswerPane<Explanation> ofExplanation(TaskRunner tasks, Translations texts) {
    return new AnswerPane<>(
        texts, new SteppedRequest<>(tasks, Explanation::steps), new ExplanationViews(texts)::of);
  }

  public static AnswerPane<LayerImages> ofActivations(TaskRunner tasks, Translations texts) {
    return new AnswerPane<>(
        texts, new SteppedRequest<>(tasks, any -> 1), new LayerImageViews(texts)::activations);
  }

  /** The function blocks, and receives the step, from 1. */
  public void ask(IntFunction<T> question) {
    request.ask(question);
  }

  /** Repeats the question for a newer checkpoint. */
  public void refresh() {
    request.refresh();
  }

  /** Removes the answer, and asks for no further step. */
  public void clear() {
    request.clear();
  }

  private void showState(State state) {
    double fraction = state instanceof State.Working working ? working.fraction() : 1;
    meter.show(fraction);
    // Most answers have one step, and a progress bar under them would only flicker.
    progress.setVisible(fraction < 1 && (fraction > 0 || content.getChildren().isEmpty()));
    content.setOpacity(fraction == 0 ? 0.5 : 1);
    problem.setText(
        state instanceof State.Failed failed
            ? FailureMessage.of(texts, failed.failure()).happened()
            : "");
    retry.setVisible(state instanceof State.Failed || state instanceof State.Cancelled);
  }
}
