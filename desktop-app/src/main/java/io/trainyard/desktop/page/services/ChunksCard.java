package io.trainyard.desktop.page.services;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.ChunkMap.ChunkPlace;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Where the chunks of one dataset are. */
final class ChunksCard extends TitledCard {
  /** More boxes would add nothing to the totals in the notes. */
  private static final int MAX_SHOWN = 400;

  private final PageContext context;
  private final Translations texts;
  private final ComboBox<String> dataset = new ComboBox<>();
  private final VBox copies = new VBox(10);
  private @Nullable RunningTask loading;

  ChunksCard(PageContext context) {
    super(context.texts().get("services.chunks.title"));
    this.context = context;
    this.texts = context.texts();
    copies.getStylesheets().add(StyleSheets.sheet("page/services/services.css"));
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
                .onSuccess(this::showCopies)
                .onFailure(this::showFailure));
    loading = started;
    started.onEnd(() -> loading = started.equals(loading) ? null : loading);
  }

  private void showFailure(Exception failure) {
    note().setText("");
    String text = FailureMessage.of(texts, failure).happened();
    copies.getChildren().setAll(LabelFactory.wrapped(text, "muted"));
  }

  /** Shows for each chunk its copies in Cassandra and whether Redis caches it. */
  private void showCopies(ChunkMap map) {
    note().setText(texts.get("services.chunks.count", map.chunks().size()));
    FlowPane boxes = new FlowPane(7, 7);
    List<ChunkPlace> chunks = map.chunks();
    for (int i = 0; i < Math.min(MAX_SHOWN, chunks.size()); i++) {
      boxes.getChildren().add(box(i, chunks.get(i), map.replicas()));
    }
    List<Node> all = new ArrayList<>(List.of(boxes, legend()));
    long lacking = chunks.stream().filter(chunk -> chunk.copies() < map.replicas()).count();
    if (lacking > 0) {
      all.add(
          new ProblemBox(StatusTone.WARNING, texts.get("services.chunks.lacking", lacking), ""));
    }
    if (!map.redis()) {
      all.add(new ProblemBox(StatusTone.WARNING, texts.get("services.chunks.noRedis"), ""));
    }
    copies.getChildren().setAll(all);
  }

  private Node box(int number, ChunkPlace chunk, int replicas) {
    HBox marks = LabelFactory.line(3);
    for (int copy = 0; copy < replicas; copy++) {
      marks.getChildren().add(mark("copy-mark", copy < chunk.copies()));
    }
    marks.getChildren().addAll(LabelFactory.spacer(), mark("cache-mark", chunk.cached()));
    VBox box = new VBox(LabelFactory.of(String.valueOf(number)), marks);
    box.getStyleClass().add("chunk");
    Nodes.mark(box, "warning", chunk.copies() < replicas);
    String text = description(number, chunk);
    box.setAccessibleText(text);
    Tooltip.install(box, new Tooltip(text));
    return box;
  }

  private String description(int number, ChunkPlace chunk) {
    String part = texts.of("datasets.part.", chunk.part());
    String size = texts.formats().bytes(chunk.storedBytes());
    String places = chunk.copies() + " × Cassandra" + (chunk.cached() ? " · Redis" : "");
    return String.join(" · ", String.valueOf(number), part, size, places);
  }

  private Node legend() {
    return LabelFactory.line(
        6,
        mark("copy-mark", true),
        LabelFactory.caption(texts.get("services.chunks.copy")),
        new Region(),
        mark("cache-mark", true),
        LabelFactory.caption(texts.get("services.chunks.cached")));
  }

  private static Region mark(String style, boolean on) {
    Region mark = new Region();
    mark.getStyleClass().add(style);
    Nodes.mark(mark, "on", on);
    return mark;
  }
}
