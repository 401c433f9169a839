package io.trainyard.desktop.shared.change;

import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;
import javafx.collections.FXCollections;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * Any number of items as lines of tiles, or as rows. Only the cells in view exist, and its own
 * items are just the numbers of its lines.
 */
final class ItemGrid extends TableView<Integer> {
  private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");
  private static final PseudoClass TILES = PseudoClass.getPseudoClass("tiles");
  private static final double SCROLL_BAR = 16;

  private final ItemViews views;
  private final IntConsumer open;
  private final SimpleIntegerProperty redraws = new SimpleIntegerProperty();
  private final ItemSelection selection = new ItemSelection(this::redraw);
  private ItemSource source = new ItemSource.Loaded(List.of());

  /** The tiles of a line; 0 for rows. */
  private int tiles;

  /** {@code open} shows an item that was double-clicked. */
  ItemGrid(ItemViews views, IntConsumer open) {
    this.views = views;
    this.open = open;
    setSelectionModel(null);
    setPlaceholder(new Region());
    getStyleClass().add("item-grid");
    widthProperty().addListener((o, before, now) -> fitTiles());
  }

  ItemSelection selection() {
    return selection;
  }

  ItemSource source() {
    return source;
  }

  /** Changes with the selection, and when items arrive. */
  ReadOnlyIntegerProperty redraws() {
    return redraws;
  }

  void redraw() {
    redraws.set(redraws.get() + 1);
  }

  void show(ItemSource next) {
    setItems(FXCollections.emptyObservableList());
    source = next;
    selection.selectFirst(0);
    List<ListedItem> first =
        IntStream.range(0, Math.min(next.size(), PagedItems.PAGE))
            .boxed()
            .flatMap(at -> next.at(at).stream())
            .toList();
    tiles = first.stream().anyMatch(item -> item.drawing().isPresent()) ? fittingTiles() : 0;
    pseudoClassStateChanged(TILES, tiles > 0);
    setFixedCellSize(tiles > 0 ? ItemViews.TILE_HEIGHT : ItemViews.rowHeight(first));
    arrange(
        tiles > 0
            ? Collections.nCopies(tiles, views.tile())
            : views.columns(first, next.answered()));
    scrollTo(0);
  }

  private int fittingTiles() {
    return Math.max(1, (int) ((getWidth() - SCROLL_BAR) / ItemViews.TILE_WIDTH));
  }

  private void fitTiles() {
    if (tiles > 0 && tiles != fittingTiles()) {
      tiles = fittingTiles();
      arrange(Collections.nCopies(tiles, views.tile()));
    }
  }

  private void arrange(List<ItemViews.Column> columns) {
    getColumns()
        .setAll(
            IntStream.range(0, columns.size())
                .mapToObj(at -> column(columns.get(at), tiles > 0 ? at : 0))
                .toList());
    setItems(FXCollections.observableList(numbers((source.size() + perLine() - 1) / perLine())));
  }

  private TableColumn<Integer, Integer> column(ItemViews.Column shown, int place) {
    TableColumn<Integer, Integer> column = new TableColumn<>(shown.title());
    column.setPrefWidth(shown.width());
    column.setSortable(false);
    column.setReorderable(false);
    column.setCellValueFactory(cell -> new ReadOnlyObjectWrapper<>(cell.getValue()));
    column.setCellFactory(of -> new Cell(shown.content(), place));
    return column;
  }

  /** Returns the numbers from 0 without storing them. */
  private static List<Integer> numbers(int count) {
    return new AbstractList<>() {
      @Override
      public Integer get(int index) {
        return index;
      }

      @Override
      public int size() {
        return count;
      }
    };
  }

  int perLine() {
    return Math.max(1, tiles);
  }

  /** Selects the nearest item, and scrolls no more than it takes to show it. */
  void moveTo(int index, boolean range) {
    if (source.size() > 0) {
      selection.pick(Math.max(0, Math.min(source.size() - 1, index)), range, /* toggle= */ false);
      if (lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
        flow.scrollTo(selection.cursor() / perLine());
      }
    }
  }

  private final class Cell extends TableCell<Integer, Integer> {
    private final Function<ListedItem, Node> content;
    private final int place;
    private final ChangeListener<Number> listener = (o, before, now) -> draw();
    private Optional<ListedItem> shown = Optional.empty();

    Cell(Function<ListedItem, Node> content, int place) {
      this.content = content;
      this.place = place;
      redraws.addListener(new WeakChangeListener<>(listener));
      setOnMouseClicked(click -> shown.ifPresent(any -> clicked(click)));
    }

    private void clicked(MouseEvent click) {
      ItemGrid.this.requestFocus();
      if (click.getClickCount() == 2) {
        open.accept(item());
      } else {
        selection.pick(item(), click.isShiftDown(), click.isShortcutDown());
      }
    }

    /** Returns the index of the cell's item; -1 if it has none, or its column was replaced. */
    private int item() {
      boolean used = getItem() != null && getTableColumn().getTableView() != null;
      int index = used ? getItem() * perLine() + place : -1;
      return index < source.size() ? index : -1;
    }

    @Override
    protected void updateItem(@Nullable Integer line, boolean empty) {
      super.updateItem(line, empty);
      draw();
    }

    private void draw() {
      Optional<ListedItem> item = item() < 0 ? Optional.empty() : source.at(item());
      pseudoClassStateChanged(CHOSEN, selection.has(item()));
      if (!item.equals(shown)) {
        shown = item;
        setGraphic(item.map(content).orElse(null));
      }
    }
  }
}
