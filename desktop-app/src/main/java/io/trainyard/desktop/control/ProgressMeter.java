package io.trainyard.desktop.control;

import javafx.scene.AccessibleRole;
import javafx.scene.layout.Region;

/** A thin progress bar. */
public final class ProgressMeter extends Region {
  private final Region bar = new Region();
  private double fraction;

  public ProgressMeter() {
    getStyleClass().add("meter");
    bar.getStyleClass().add("meter-bar");
    bar.setManaged(false);
    getChildren().add(bar);
    setAccessibleRole(AccessibleRole.PROGRESS_INDICATOR);
  }

  public void show(double newFraction) {
    fraction = Math.max(0, Math.min(1, newFraction));
    requestLayout();
  }

  @Override
  protected void layoutChildren() {
    bar.resizeRelocate(0, 0, Math.rint(getWidth() * fraction), getHeight());
  }
}
