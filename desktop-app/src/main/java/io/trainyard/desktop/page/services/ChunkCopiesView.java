package io.trainyard.desktop.page.services;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.ChunkMap.ChunkPlace;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Shows for each chunk its copies in Cassandra and whether Redis caches it. */
final class ChunkCopiesView extends VBox {
  /** More boxes would add nothing to the totals in the notes. */
  private static final int MAX_SHOWN = 400;

  private final Translations texts;

  ChunkCopiesView(Translations texts) {
    super(10);
    this.texts = texts;
    getStylesheets().add(StyleSheets.sheet("page/services/services.css"));
  }

  void showNote(String note) {
    getChildren().setAll(LabelFactory.wrapped(note, "muted"));
  }

  void show(ChunkMap map) {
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
    getChildren().setAll(all);
  }

  private Node box(int number, ChunkPlace chunk, int replicas) {
    HBox marks = LabelFactory.line(3);
    for (int copy = 0; copy < replicas; copy++) {
      marks.getChildren().add(mark("copy-mark", copy < chunk.copies()));
    }
    marks.getChildren().addAll(LabelFactory.spacer(), mark("cache-mark", chunk.cached()));
    VBox box = new VBox(LabelFactory.of(String.valueOf(number)), marks);
    box.getStyleClass().add("chunk");
    if (chunk.copies() < replicas) {
      box.getStyleClass().add("warning");
    }
    String text = description(number, chunk);
    box.setAccessibleText(text);
    Tooltip.install(box, new Tooltip(text));
    return box;
  }

  private String description(int number, ChunkPlace chunk) {
    String part = texts.of("datasets.part.", chunk.part());
    String size = texts.formats().bytes(chunk.storedBytes());
    String copies = chunk.copies() + " × Cassandra" + (chunk.cached() ? " · Redis" : "");
    return String.join(" · ", String.valueOf(number), part, size, copies);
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
    if (on) {
      mark.getStyleClass().add("on");
    }
    return mark;
  }
}
