package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.ItemList;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Items, and the buttons and keys that decide about the selected ones. */
final class ItemGallery extends VBox {
  private static final int MAX_ITEMS_AT_ONCE = ItemList.MAX_BRIEF_ITEMS;

  private final DatasetChanges changes;
  private final Translations texts;
  private final ItemGrid grid;
  private final Label chosen = LabelFactory.caption("");
  private final Label keys = LabelFactory.wrapped("", "caption");
  private final Button accept;
  private final Button keep;
  private final LabelMenu relabel;
  private final FlowPane actions = new FlowPane(6, 4);

  ItemGallery(DatasetChanges changes) {
    super(6);
    this.changes = changes;
    this.texts = changes.context().texts();
    this.grid = new ItemGrid(new ItemViews(texts), this::open);
    this.accept = button("accept", () -> decide(Reviews::accept));
    this.keep = button("keep", () -> decide(Reviews::keep));
    this.relabel =
        new LabelMenu(changes, texts.get("change.items.relabel"), this::current, this::relabel);
    actions
        .getChildren()
        .addAll(
            button("all", this::selectAll),
            accept,
            keep,
            relabel,
            button("leaveOut", () -> decide(Reviews::leaveOut)),
            button("open", () -> open(grid.selection().cursor())),
            chosen);
    grid.setAccessibleText(texts.get("change.items"));
    grid.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    setVgrow(grid, Priority.ALWAYS);
    getChildren().addAll(actions, grid, keys);
    getStylesheets().add(StyleSheets.sheet("shared/change/change.css"));
    Stream.of(grid.redraws(), changes.versions(), changes.limit())
        .forEach(value -> value.addListener((o, before, now) -> showActions()));
    showActions();
  }

  private Button button(String name, Runnable action) {
    Button button = Buttons.of(texts.get("change.items." + name), action);
    button.getStyleClass().addAll("small", "items-" + name);
    button.managedProperty().bind(button.visibleProperty());
    return button;
  }

  ItemGrid grid() {
    return grid;
  }

  private void showActions() {
    int count = grid.selection().count();
    boolean changeable = changes.versions().get().isPresent();
    boolean stored = !(grid.source() instanceof ItemSource.Loaded);
    for (Node action : actions.getChildren().subList(1, actions.getChildren().size() - 1)) {
      action.setDisable(
          count == 0 || !(changeable || action.getStyleClass().contains("items-open")));
    }
    boolean answered =
        stored
            ? grid.source().answered() && !changes.labels().numbers()
            : changes.runId().isPresent();
    accept.setVisible(answered && !changes.kind().hasBoxes());
    keep.setVisible(stored && !changes.kind().hasBoxes());
    Nodes.setShown(relabel, !changes.kind().hasBoxes());
    chosen.setText(count == 0 ? "" : texts.get("runs.chosen", count));
    keys.setText(
        changes.kind().hasBoxes() ? texts.get("change.keys.enlarge") : changes.keysHint(stored));
  }

  private void selectAll() {
    grid.selection().selectFirst(grid.source().size());
    grid.requestFocus();
  }

  private Optional<ListedItem> at(int index) {
    return index < grid.source().size() ? grid.source().at(index) : Optional.empty();
  }

  private String current() {
    return at(grid.selection().cursor()).map(item -> item.review().current()).orElse("");
  }

  private void relabel(String label) {
    String before = current();
    decide(all -> all.relabel(before, label));
  }

  private void decide(Consumer<Reviews> action) {
    if (grid.selection().count() > MAX_ITEMS_AT_ONCE) {
      changes
          .context()
          .warn(
              texts.get("change.items.tooMany", MAX_ITEMS_AT_ONCE),
              texts.get("change.items.tooManyHint"));
    } else {
      grid.source()
          .review(grid.selection().copy(), all -> action.accept(new Reviews(changes, all)));
    }
  }

  private void pressed(KeyEvent key) {
    int cursor = grid.selection().count() == 0 ? -1 : grid.selection().cursor();
    int step = key.isShortcutDown() || key.isAltDown() ? 0 : step(key.getCode());
    if (step != 0) {
      grid.moveTo(cursor < 0 ? 0 : cursor + step, key.isShiftDown());
    } else if (key.isShortcutDown() && key.getCode() == KeyCode.A) {
      selectAll();
    } else if (cursor >= 0 && key.getCode() == KeyCode.SPACE) {
      open(cursor);
    } else if (cursor < 0 || key.isShortcutDown() || key.isAltDown() || !decides(key.getCode())) {
      return;
    }
    key.consume();
  }

  private int step(KeyCode key) {
    return switch (key) {
      case LEFT -> -1;
      case RIGHT -> 1;
      case UP -> -grid.perLine();
      case DOWN -> grid.perLine();
      case PAGE_UP, PAGE_DOWN ->
          (key == KeyCode.PAGE_UP ? -1 : 1)
              * grid.perLine()
              * (int) (grid.getHeight() / grid.getFixedCellSize());
      case HOME -> -grid.source().size();
      case END -> grid.source().size();
      default -> 0;
    };
  }

  /** Does what a key stands for, if anything. A single item then passes the selection on. */
  private boolean decides(KeyCode key) {
    // The name of a key of the number pad ends with its digit, too.
    String digit = key.isDigitKey() ? key.getName().substring(key.getName().length() - 1) : "";
    String name = changes.labels().byDigit(changes.draft().get()).get(digit);
    Runnable action =
        switch (key) {
          case ENTER -> () -> decide(Reviews::accept);
          case K -> () -> decide(Reviews::keep);
          case DELETE, BACK_SPACE -> () -> decide(Reviews::leaveOut);
          default -> name == null ? null : () -> relabel(changes.labels().picked(current(), name));
        };
    boolean leavesOut = key == KeyCode.DELETE || key == KeyCode.BACK_SPACE;
    if (action == null || (changes.kind().hasBoxes() && !leavesOut)) {
      return false;
    }
    action.run();
    // An item may need several tags.
    if (grid.selection().count() == 1 && !(name != null && changes.labels().tags())) {
      grid.moveTo(grid.selection().cursor() + 1, /* range= */ false);
    }
    return true;
  }

  private void open(int index) {
    if (at(index).isPresent()) {
      new LargeItemDialog(changes.context(), grid, index).show(this);
    }
  }
}
