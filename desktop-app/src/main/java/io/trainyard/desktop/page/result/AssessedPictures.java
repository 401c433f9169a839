package io.trainyard.desktop.page.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.page.change.DatasetChanges;
import io.trainyard.desktop.page.change.Review;
import io.trainyard.desktop.page.change.ReviewTiles;
import io.trainyard.desktop.page.change.TextItem;
import io.trainyard.desktop.text.Translations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Whole pictures or texts with their file names, answers and similar training pictures. */
final class AssessedPictures extends ScrollPane {
  static final double TILE_WIDTH = 322;

  private static final double PICTURE = 124;
  private static final double TEXT_WIDTH = 178;

  private final Translations texts;
  private final AssessedItemTexts words;
  private final PictureTiles tiles;
  private final DatasetChanges changes;
  private final ReviewTiles pane = new ReviewTiles(TILE_WIDTH);

  AssessedPictures(DatasetChanges changes) {
    this.changes = changes;
    this.texts = changes.context().texts();
    this.words = new AssessedItemTexts(texts);
    this.tiles = new PictureTiles(texts);
    setContent(pane);
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    getStyleClass().add("facts-pane");
  }

  void show(List<AssessedItem> items) {
    fill(pane, items);
  }

  void fill(ReviewTiles target, List<AssessedItem> items) {
    target.getChildren().clear();
    items.forEach(
        item -> target.add(Review.of(changes, item), words.place(item.place()), tile(item)));
  }

  void focusFirst() {
    pane.focus(0);
  }

  /** A row of a table is too narrow for a text. */
  static boolean areTexts(List<AssessedItem> items) {
    return items.stream().anyMatch(item -> textsOf(item).isPresent());
  }

  private static Optional<Map<String, String>> textsOf(AssessedItem item) {
    return Optional.ofNullable(item.place().item()).map(ItemSample::texts);
  }

  static boolean areDrawn(List<AssessedItem> items) {
    return KindViews.areDrawn(
        items.stream().map(item -> item.place().item()).filter(Objects::nonNull).toList());
  }

  private Node tile(AssessedItem item) {
    VBox facts =
        new VBox(
            1,
            LabelFactory.wrapped(
                texts.get("result.item.labelled", words.label(item.actual())), "note-text"),
            LabelFactory.wrapped(texts.get("result.item.answered", words.answer(item)), "strong"));
    Label file = LabelFactory.wrapped(words.place(item.place()), "caption");
    if (textsOf(item).isPresent()) {
      Map<String, String> cells = new LinkedHashMap<>(AssessedRows.cells(item));
      cells.values().remove(item.actual());
      return new VBox(4, TextItem.of(textsOf(item).orElseThrow().values(), cells), facts, file);
    }
    facts.setPrefWidth(TEXT_WIDTH);
    if (!item.similar().isEmpty()) {
      facts.getChildren().add(tiles.similar(item.similar()));
    }
    file.setPrefWidth(PICTURE + TEXT_WIDTH);
    return new VBox(2, new HBox(10, tiles.picture(item.place(), PICTURE), facts), file);
  }
}
