package io.trainyard.desktop.shared.model;

import io.trainyard.client.Proposals;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.DisabledReason;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.change.Decision;
import io.trainyard.desktop.shared.change.Draft;
import io.trainyard.desktop.shared.change.LabelMenu;
import io.trainyard.desktop.shared.change.TriedItemFiles;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.scene.layout.HBox;

/** Adds the item that a model has just answered to its dataset, with the right label. */
final class AddTriedItem extends HBox {
  private final DatasetChanges changes;
  private final PredictionViewModel model;
  private final InvalidationListener listener = any -> show();
  private final DisabledReason offer;
  private Optional<String> given = Optional.empty();

  AddTriedItem(DatasetChanges changes, PredictionViewModel model) {
    this.changes = changes;
    this.model = model;
    String title = changes.context().texts().get("change.addTried");
    LabelMenu menu = new LabelMenu(changes, title, this::tags, this::add);
    menu.setId("add-tried");
    offer = new DisabledReason(menu);
    getChildren().add(offer);
    managedProperty().bind(visibleProperty());
    Stream.of(model.state(), changes.versions(), changes.limit())
        .forEach(value -> value.addListener(new WeakInvalidationListener(listener)));
    disableProperty().bind(model.pending());
    show();
  }

  private void show() {
    given = Optional.empty();
    boolean answered = model.state().get() instanceof PredictionState.Predicted;
    setVisible(changes.versions().get().isPresent() && answered);
    offer.show(changes.limit().get().orElse(""));
  }

  /** The label that a picked tag changes: the one given before, or else the answer. */
  private String tags() {
    return given.orElseGet(() ->
        model.state().get() instanceof PredictionState.Predicted answer
            ? Proposals.label(answer.prediction().asItem())
            : "");
  }

  private void add(String label) {
    given = Optional.of(label);
    PageContext context = changes.context();
    TriedItemFiles files = new TriedItemFiles(context.preferences());
    Consumer<UnaryOperator<Draft>> change = changes.changeLater();
    model
        .question()
        .ifPresent(question ->
            context.run(
                context.texts().get("change.newItems"),
                progress -> question.asNewItem(files),
                item -> change.accept(draft -> draft.with(List.of(Decision.label(item, label))))));
  }
}
