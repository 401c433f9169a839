package io.trainyard.desktop.page.services;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.control.ComboBox;
import org.jspecify.annotations.Nullable;

/** Where the chunks of one dataset are. Use it on the JavaFX thread. */
final class ChunksCard extends TitledCard {
  private final PageContext context;
  private final Translations texts;
  private final ComboBox<String> dataset = new ComboBox<>();
  private final ChunkCopiesView copies;
  private @Nullable RunningTask loading;

  ChunksCard(PageContext context) {
    super(context.texts().get("services.chunks.title"));
    this.context = context;
    this.texts = context.texts();
    this.copies = new ChunkCopiesView(texts);
    withAction(dataset);
    getChildren().add(copies);
    setMinHeight(TitledCard.USE_PREF_SIZE);
    managedProperty().bind(visibleProperty());
    dataset.setAccessibleText(texts.get("home.column.dataset"));
    dataset.valueProperty().addListener((o, before, now) -> load(now));
  }

  /** Offers the stored datasets, and loads the chosen one again. */
  void refresh() {
    List<String> names = context.snapshot().datasets().all().stream().sorted().toList();
    String chosen = dataset.getValue();
    setVisible(!names.isEmpty());
    if (!names.equals(dataset.getItems())) {
      dataset.getItems().setAll(names);
      dataset.getSelectionModel().select(chosen == null ? 0 : Math.max(0, names.indexOf(chosen)));
    } else if (loading == null) {
      // The master reads a row for each chunk, which can take longer than the pause between calls.
      load(chosen);
    }
  }

  private void load(@Nullable String name) {
    if (loading != null) {
      loading.cancel();
    }
    if (name == null) {
      return;
    }
    RunningTask started =
        context.start(
            BackgroundTask.unlisted(
                    name, progress -> new DatasetApi(context.connection()).chunks(name))
                .onSuccess(this::show)
                .onFailure(this::showFailure));
    loading = started;
    started.onEnd(() -> loading = started.equals(loading) ? null : loading);
  }

  private void show(ChunkMap map) {
    note().setText(texts.get("services.chunks.count", map.chunks().size()));
    copies.show(map);
  }

  private void showFailure(Exception failure) {
    note().setText("");
    copies.showNote(FailureMessage.of(texts, failure).happened());
  }
}
