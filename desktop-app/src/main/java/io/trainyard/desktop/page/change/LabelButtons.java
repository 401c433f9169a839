package io.trainyard.desktop.page.change;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;

/**
 * The buttons that decide about one item; afterwards, the decision and Undo. It is empty if the
 * dataset cannot be changed. Use it on the JavaFX thread.
 */
final class LabelButtons extends HBox {
  private final Review review;
  private final Translations texts;
  private final Runnable clicked;
  private final LabelMenu other;
  private final InvalidationListener listener = any -> show();
  private List<Object> shown = List.of();

  /**
   * Creates the buttons.
   *
   * @param clicked moves the focus away from a button, which is about to go
   */
  LabelButtons(Review review, Runnable clicked) {
    super(4);
    this.review = review;
    this.clicked = clicked;
    DatasetChanges changes = review.changes();
    this.texts = changes.context().texts();
    this.other =
        new LabelMenu(
            changes,
            texts.get("change.other"),
            review::current,
            label -> act(() -> review.give(label)));
    setAlignment(Pos.CENTER_LEFT);
    getStyleClass().add("label-buttons");
    Stream.of(changes.draft(), changes.versions())
        .forEach(value -> value.addListener(new WeakInvalidationListener(listener)));
    show();
  }

  private void act(Runnable action) {
    clicked.run();
    action.run();
  }

  private void show() {
    boolean offered = review.changes().versions().get().isPresent();
    List<Object> next = List.of(offered, review.decision(), review.proposal());
    // A decision about one item need not build the buttons of all others again.
    if (!next.equals(shown)) {
      shown = next;
      getChildren()
          .setAll(
              !offered ? List.of() : review.decision().map(this::decided).orElseGet(this::choices));
    }
  }

  private List<Node> decided(Decision decision) {
    boolean out = decision.action() == Decision.Action.LEAVE_OUT;
    Label state =
        LabelFactory.of(new ChangeTexts(texts).of(decision), out ? "muted" : "success-text");
    state.getStyleClass().add("decision");
    Button undo =
        small(
            Buttons.icon(Material2MZ.UNDO, texts.get("change.undo"), () -> act(review::takeBack)),
            "undo");
    boolean ownLabels = decision.adds() && decision.label() == null;
    return ownLabels ? List.of(state, undo) : List.of(state, undo, other);
  }

  private List<Node> choices() {
    List<Node> all = new ArrayList<>();
    review.proposal().map(this::accept).ifPresent(all::add);
    if (review.subject().stored()) {
      Runnable keep = () -> act(() -> review.decide(Decision.Action.CONFIRM));
      all.add(
          explained(
              small(Buttons.of(texts.get("change.keep"), keep), "keep"),
              texts.get("change.keep.hint")));
    }
    Runnable leaveOut = () -> act(() -> review.decide(Decision.Action.LEAVE_OUT));
    all.add(other);
    all.add(
        small(
            Buttons.icon(Material2AL.DELETE_OUTLINE, texts.get("change.leaveOut"), leaveOut),
            "leave-out"));
    return all;
  }

  private Button accept(String proposal) {
    String label = new ChangeTexts(texts).label(proposal);
    Button button =
        Buttons.of(
            review.subject().stored() ? Material2AL.ARROW_FORWARD : Material2AL.CHECK,
            label,
            () -> act(() -> review.give(proposal)));
    button.setMnemonicParsing(false);
    button.setMinWidth(USE_COMPUTED_SIZE);
    return explained(small(button, "accept"), texts.get("change.accept.hint", label));
  }

  private static Button small(Button button, String style) {
    button.getStyleClass().addAll("small", style);
    return button;
  }

  private static Button explained(Button button, String hint) {
    button.setTooltip(new Tooltip(hint));
    button.setAccessibleText(hint);
    return button;
  }
}
