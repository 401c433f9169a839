package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.page.Page;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/** Holds the current page, or what is shown instead of it, and tells pages when they are seen. */
final class PageHolder extends StackPane {
  private final TopBar top;
  private final Function<Page, Node> nodeFor;
  private @Nullable Page page;

  /** {@code nodeFor} returns the node of a page, or its substitute. */
  PageHolder(TopBar top, Function<Page, Node> nodeFor) {
    this.top = top;
    this.nodeFor = nodeFor;
    setMinWidth(0);
    setAlignment(Pos.TOP_LEFT);
  }

  PageName current() {
    return page == null ? PageName.HOME : page.name();
  }

  void show(Page next) {
    boolean same = next.equals(page);
    if (page != null && !same) {
      page.onHidden();
    }
    page = next;
    update();
    top.show(next, getChildren().contains(next.node()));
    if (!same) {
      next.onShown();
    }
    focus();
  }

  void focus() {
    // Without it, the content of a new scroll pane is not in the window yet.
    applyCss();
    if (page != null && getChildren().contains(page.node())) {
      page.focus();
    } else {
      KeyboardFocus.moveInto(this);
    }
  }

  void update() {
    if (page == null) {
      return;
    }
    Node shown = nodeFor.apply(page);
    if (!getChildren().contains(shown)) {
      boolean focused = KeyboardFocus.isWithin(this);
      getChildren().setAll(shown);
      top.show(page, shown.equals(page.node()));
      if (focused) {
        focus();
      }
    }
  }
}
