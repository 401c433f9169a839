package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

/** The button that takes the model's answer for an item; afterwards, the decision and Undo. */
final class DecisionLine extends HBox {
  private final ListedItem item;
  private final boolean withAnswer;
  private final Reviews reviews;
  private final Translations texts;
  private final InvalidationListener listener = any -> show();
  private List<Object> shown = List.of();

  /** With {@code withAnswer}, the line also names a prediction that cannot be accepted. */
  DecisionLine(ListedItem item, boolean withAnswer) {
    super(4);
    DatasetChanges changes = item.review().changes();
    this.item = item;
    this.withAnswer = withAnswer && item.review().subject().stored();
    this.reviews = new Reviews(changes, List.of(item.review()));
    this.texts = changes.context().texts();
    setAlignment(Pos.CENTER_LEFT);
    getStyleClass().add("label-buttons");
    Stream.of(changes.draft(), changes.versions())
        .forEach(value -> value.addListener(new WeakInvalidationListener(listener)));
    show();
  }

  private void show() {
    boolean offered = reviews.changes().versions().get().isPresent();
    Optional<Decision> decision = item.review().decision();
    Optional<String> proposal = item.review().proposal().filter(any -> offered);
    // A decision about one item need not build the buttons of all others again.
    if (!shown.equals(List.of(decision, proposal))) {
      shown = List.of(decision, proposal);
      getChildren()
          .setAll(
              decision
                  .map(this::decided)
                  .or(() -> proposal.map(this::accept))
                  .orElseGet(this::answer));
    }
  }

  private List<Node> answer() {
    boolean differs =
        withAnswer
            && !item.remark().isEmpty()
            && !Objects.equals(item.review().answer(), item.review().label());
    return differs
        ? List.of(LabelFactory.caption(texts.get("result.item.answered", item.remark())))
        : List.of();
  }

  private List<Node> decided(Decision decision) {
    boolean out = decision.action() == Decision.Action.LEAVE_OUT;
    Label state =
        LabelFactory.of(
            new ChangeTexts(texts).of(decision), "decision", out ? "muted" : "success-text");
    return List.of(
        state,
        small(Buttons.icon(Material2MZ.UNDO, texts.get("change.undo"), reviews::takeBack), "undo"));
  }

  private List<Node> accept(String proposal) {
    String label = new ChangeTexts(texts).label(proposal);
    Button button = Buttons.of(Material2AL.ARROW_FORWARD, label, reviews::accept);
    button.setMinWidth(0);
    button.setAccessibleText(texts.get("change.accept.hint", label));
    button.setTooltip(new Tooltip(button.getAccessibleText()));
    return List.of(small(button, "accept"));
  }

  /** The gallery keeps the focus, and has a key for each button. */
  private static Button small(Button button, String style) {
    button.getStyleClass().addAll("small", style);
    button.setFocusTraversable(false);
    return button;
  }
}
