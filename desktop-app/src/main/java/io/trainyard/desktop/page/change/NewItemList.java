package io.trainyard.desktop.page.change;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** New items as tiles, or as rows if they have cells but no texts. Use it on the JavaFX thread. */
final class NewItemList extends StackPane {
  private static final Logger LOG = LoggerFactory.getLogger(NewItemList.class);
  private static final double PICTURE = 160;
  private static final double TILE_WIDTH = 238;
  private static final int MAX_COLUMNS = 40;

  /** Each tile reads its file. */
  private static final int PAGE = 24;

  private final DatasetChanges changes;
  private final PageContext context;
  private final Translations texts;
  private final ReviewTiles tiles = new ReviewTiles(TILE_WIDTH);
  private final ScrollPane scroll;
  private final ReviewTable<NewItem> rows;
  private final Button more;
  private List<NewItem> items = List.of();

  NewItemList(DatasetChanges changes) {
    this.changes = changes;
    this.context = changes.context();
    this.texts = context.texts();
    this.rows =
        new ReviewTable<>(changes, texts.get("change.newItems"), item -> item.review(changes));
    this.more = Buttons.of(texts.get("result.more"), this::addPage);
    more.managedProperty().bind(more.visibleProperty());
    this.scroll = new ScrollPane(new VBox(8, tiles, more));
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.getStyleClass().add("facts-pane");
  }

  void show(List<NewItem> next) {
    items = next;
    tiles.getChildren().clear();
    rows.getColumns().clear();
    boolean hasCells =
        next.stream().anyMatch(item -> !item.cells().isEmpty()) && textColumns().isEmpty();
    rows.getItems().setAll(hasCells ? next : List.of());
    getChildren().setAll(hasCells ? rows : scroll);
    if (hasCells) {
      addColumns();
    } else {
      scroll.setVvalue(0);
      addPage();
    }
  }

  private List<String> textColumns() {
    return changes.versions().get().map(all -> all.shown().textColumns()).orElse(List.of());
  }

  private void addColumns() {
    rows.addButtons(texts.get("result.item.label"));
    if (items.stream().anyMatch(item -> !item.remark(texts).isEmpty())) {
      rows.addColumn(texts.get("result.item.answer"), item -> item.remark(texts));
    }
    items.stream()
        .flatMap(item -> item.cells().entrySet().stream())
        .filter(cell -> !cell.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .distinct()
        .limit(MAX_COLUMNS)
        .forEach(name -> rows.addColumn(name, item -> item.cells().getOrDefault(name, "")));
    rows.addColumn(texts.get("result.item.place"), NewItem::name);
  }

  /** Moves the keyboard focus to the first item that waits for a decision. */
  void focusFirstOpen() {
    int first =
        IntStream.range(0, items.size())
            .filter(at -> changes.draft().get().on(items.get(at).subject()).isEmpty())
            .findFirst()
            .orElse(0);
    applyCss();
    layout();
    if (getChildren().contains(rows)) {
      rows.focus(first);
    } else {
      tiles.focus(Math.min(first, tiles.getChildren().size() - 1));
    }
  }

  private void addPage() {
    items.stream().skip(tiles.getChildren().size()).limit(PAGE).forEach(this::addTile);
    more.setVisible(tiles.getChildren().size() < items.size());
    if (more.isVisible()) {
      // The keys must not end at the last tile.
      Node last = tiles.getChildren().get(tiles.getChildren().size() - 1);
      last.focusedProperty()
          .addListener(
              (o, before, now) -> {
                if (now && tiles.getChildren().indexOf(last) == tiles.getChildren().size() - 1) {
                  addPage();
                }
              });
    }
  }

  private void addTile(NewItem item) {
    Node content = textColumns().isEmpty() ? drawing(item) : text(item);
    Label remark = LabelFactory.wrapped(item.remark(texts), "caption");
    remark.setManaged(!remark.getText().isEmpty());
    tiles.add(
        item.review(changes),
        item.name(),
        new VBox(2, content, LabelFactory.caption(item.name()), remark));
  }

  private Node text(NewItem item) {
    Map<String, String> cells = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    cells.putAll(item.cells());
    List<String> own = textColumns().stream().map(cells::get).filter(Objects::nonNull).toList();
    // A file without a header does not name the column.
    return TextItem.of(own.isEmpty() ? item.cells().values() : own, item.cells());
  }

  private Node drawing(NewItem item) {
    StackPane frame = new StackPane();
    frame.setMinSize(PICTURE, PICTURE);
    frame.setMaxSize(PICTURE, PICTURE);
    KindView kind = KindViews.of(changes.versions().get().orElseThrow().shown().kind());
    Optional<String> run = changes.runId();
    item.subject()
        .path()
        .ifPresent(
            file ->
                context.start(
                    BackgroundTask.unlisted(
                            item.name(),
                            progress ->
                                kind.preview(file, context.connection().client().models(), run))
                        .onSuccess(
                            (Optional<ItemDrawing> found) ->
                                found.ifPresent(
                                    drawing ->
                                        frame.getChildren().add(drawing.square(texts, PICTURE))))
                        .onFailure(
                            failure ->
                                LOG.atDebug().setCause(failure).log("A new item is not drawn"))));
    return frame;
  }
}
