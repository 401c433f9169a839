package io.trainyard.desktop.page.training;

import javafx.beans.InvalidationListener;
import javafx.beans.binding.Bindings;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/** Keeps a column beside a long form visible while the page scrolls. */
final class FollowingColumn extends StackPane {
  private static final double MARGIN = 20;

  private final Region column;

  FollowingColumn(Region column) {
    super(column);
    this.column = column;
    setAlignment(Pos.TOP_CENTER);
    column.setMaxHeight(USE_PREF_SIZE);
  }

  /** Follows the scroll bar. The row is the part of the page that contains this column. */
  void follow(ScrollPane scroll, Region page, Region row) {
    // Without scrolling, the column reaches to the lower edge of the window, like the form.
    // Each layout sets the viewport anew. A binding, or setMinHeight, would then ask for the next
    // layout even with the same height, for ever.
    InvalidationListener stretch =
        changed ->
            column
                .minHeightProperty()
                .set(
                    Math.max(
                        0, scroll.getViewportBounds().getHeight() - row.getLayoutY() - MARGIN));
    scroll.viewportBoundsProperty().addListener(stretch);
    row.layoutYProperty().addListener(stretch);
    column
        .translateYProperty()
        .bind(
            Bindings.createDoubleBinding(
                () -> offset(scroll.getViewportBounds(), scroll.getVvalue(), page, row),
                scroll.viewportBoundsProperty(),
                scroll.vvalueProperty(),
                page.heightProperty(),
                row.layoutYProperty(),
                heightProperty(),
                column.heightProperty()));
  }

  private double offset(Bounds viewport, double scrolled, Region page, Region row) {
    double hidden = scrolled * Math.max(0, page.getHeight() - viewport.getHeight());
    double free = Math.max(0, getHeight() - column.getHeight());
    return Math.max(0, Math.min(free, hidden + MARGIN - row.getLayoutY()));
  }
}
