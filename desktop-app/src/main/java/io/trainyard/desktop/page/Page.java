package io.trainyard.desktop.page;

import io.trainyard.desktop.control.KeyboardFocus;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/**
 * A page of the window, created once and reused. All methods run on the JavaFX thread and must not
 * block.
 */
public interface Page extends AutoCloseable {

  /** The page of a run goes by the name of its place, {@link PageName#MODELS}. */
  PageName name();

  /** The title in the top bar, which follows changes. */
  ObservableValue<String> title();

  /** Short additions beside the title, such as a count or a state. */
  default List<Node> titleExtras() {
    return List.of();
  }

  /** Buttons at the right end of the top bar; the most important one is last. */
  default List<Node> actions() {
    return List.of();
  }

  /** The content. Returns the same node on every call. */
  Node node();

  /** Moves the keyboard focus to the control that is most likely needed first. */
  default void focus() {
    KeyboardFocus.moveInto(node());
  }

  /** Called when the page becomes visible. Starts timers and streams. */
  default void onShown() {}

  /** Called when the page is no longer visible. Stops timers and streams. */
  default void onHidden() {}

  /** Called when the window closes or changes its language. */
  @Override
  default void close() {}
}
