package io.trainyard.desktop.page.runs;

import io.trainyard.desktop.control.Sparkline;
import io.trainyard.desktop.page.runs.RunCurves.Loaded;
import io.trainyard.desktop.shared.runs.RunEntry;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.TableCell;
import org.jspecify.annotations.Nullable;

/** A small curve of the training loss, as soon as it is loaded. */
final class LossCurveCell extends TableCell<RunRow, RunEntry> {
  private static final double HEIGHT = 22;

  private final RunCurves curves;
  private final Sparkline line = new Sparkline();
  private final ChangeListener<@Nullable Loaded> loaded = (o, before, now) -> show(now);
  private @Nullable ObservableValue<@Nullable Loaded> followed;

  LossCurveCell(RunCurves curves) {
    this.curves = curves;
    line.setPrefHeight(HEIGHT);
    line.setMaxHeight(HEIGHT);
    // The line stays in the cell, because JavaFX matches all styles again for a node that is added.
    setGraphic(line);
    line.setVisible(false);
  }

  @Override
  protected void updateItem(@Nullable RunEntry entry, boolean empty) {
    super.updateItem(entry, empty);
    if (followed != null) {
      followed.removeListener(loaded);
      followed = null;
    }
    if (entry == null || empty) {
      show(null);
      return;
    }
    ObservableValue<@Nullable Loaded> curve = curves.of(entry.run());
    curve.addListener(loaded);
    followed = curve;
    show(curve.getValue());
  }

  private void show(@Nullable Loaded curve) {
    double[] values = curve == null ? new double[0] : curve.trainingLoss().outline();
    line.setVisible(values.length >= 2);
    line.show(values);
  }
}
