package io.trainyard.desktop.log;

import io.trainyard.desktop.control.ClipboardText;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.collections.ObservableList;
import javafx.geometry.Bounds;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.Skin;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;

/** Lines of text that can be selected and copied. Only those in sight are laid out. */
public final class LineList<T> extends ListView<T> {
  private static final KeyCombination COPY = KeyCombination.keyCombination("Shortcut+C");

  private final Function<T, String> text;
  private boolean following = true;
  private boolean touched;

  /** {@code text} gives what is copied of a line. */
  public LineList(Function<T, String> text) {
    this.text = text;
    getStyleClass().add("log-list");
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    setOnKeyPressed(key -> {
      if (COPY.match(key) && !getSelectionModel().isEmpty()) {
        copy(getSelectionModel()::isSelected);
      }
    });
    Stream.of(
            ScrollEvent.SCROLL,
            MouseEvent.MOUSE_PRESSED,
            MouseEvent.MOUSE_DRAGGED,
            KeyEvent.KEY_PRESSED)
        .forEach(type -> addEventFilter(type, _ -> touched = true));
  }

  /** A scroll bar that appears, or a smaller window, takes its room from the last line. */
  @Override
  protected Skin<?> createDefaultSkin() {
    Skin<?> skin = super.createDefaultSkin();
    lookup(".clipped-container")
        .layoutBoundsProperty()
        .map(Bounds::getHeight)
        .subscribe((_, _) -> Platform.runLater(this::followEnd));
    return skin;
  }

  private void followEnd() {
    if (following && !touched && !getItems().isEmpty()) {
      scrollTo(getItems().size() - 1);
    }
  }

  void copy(IntPredicate chosen) {
    ClipboardText.copy(
        IntStream.range(0, getItems().size())
            .filter(chosen)
            .mapToObj(index -> text.apply(getItems().get(index)))
            .collect(Collectors.joining("\n")));
  }

  /** Begins other content, of which the end is to be seen. */
  void reset() {
    getItems().clear();
    following = true;
    touched = false;
  }

  /** Keeps the selection, and follows the end unless the user has scrolled away from it. */
  void update(List<T> next) {
    ObservableList<T> shown = getItems();
    int top = 0;
    if (lookup(".virtual-flow") instanceof VirtualFlow<?> flow
        && flow.getLastVisibleCell() != null) {
      top = flow.getFirstVisibleCell().getIndex();
      following = touched ? flow.getLastVisibleCell().getIndex() >= shown.size() - 1 : following;
    }
    touched = false;
    // A full log drops its oldest lines.
    int dropped = next.isEmpty() ? -1 : shown.indexOf(next.getFirst());
    int kept = shown.size() - dropped;
    if (dropped >= 0
        && kept <= next.size()
        && next.subList(0, kept).equals(shown.subList(dropped, shown.size()))) {
      shown.remove(0, dropped);
      shown.addAll(next.subList(kept, next.size()));
    } else {
      shown.setAll(next);
    }
    if (following) {
      followEnd();
    } else if (dropped > 0) {
      scrollTo(Math.max(0, top - dropped));
    }
  }
}
