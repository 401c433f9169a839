package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The versions of a dataset with what each has changed, and its classes to rename or merge. */
public final class VersionsCard extends VBox {
  private static final int MAX_CLASSES = 100;

  private final DatasetChanges changes;
  private final Translations texts;

  public VersionsCard(DatasetChanges changes) {
    this.changes = changes;
    this.texts = changes.context().texts();
    setId("versions");
    setMinHeight(USE_PREF_SIZE);
    managedProperty().bind(Bindings.isNotEmpty(getChildren()));
    getStylesheets().add(StyleSheets.sheet("shared/change/change.css"));
    Stream.of(changes.versions(), changes.limit())
        .forEach(value -> value.addListener((Observable any) -> show()));
  }

  private void show() {
    Optional<DatasetChanges.Versions> versions = changes.versions().get();
    Optional<String> limit = changes.limit().get();
    TitledCard card = new TitledCard(texts.get("change.versions"));
    versions.ifPresent(all -> fill(card, all));
    limit.ifPresent(why -> card.getChildren().add(LabelFactory.wrapped(why, "muted")));
    getChildren().setAll(versions.isPresent() || limit.isPresent() ? List.of(card) : List.of());
  }

  private void fill(TitledCard card, DatasetChanges.Versions versions) {
    for (DatasetView version : versions.all()) {
      Label name = LabelFactory.strong(version.versionName());
      name.setMinWidth(USE_PREF_SIZE);
      String facts =
          texts.get("change.version", version.items(), new ChangeTexts(texts).of(version));
      card.getChildren().add(new HBox(12, name, LabelFactory.wrapped(facts, "muted")));
    }
    List<String> classes = changes.labels().stored();
    if (!classes.isEmpty()) {
      FlowPane menus = new FlowPane(6, 6, LabelFactory.caption(texts.get("change.classes")));
      classes.stream()
          .limit(MAX_CLASSES)
          .forEach(name -> menus.getChildren().add(new ClassMenu(changes, name)));
      card.getChildren().add(menus);
    }
  }
}
