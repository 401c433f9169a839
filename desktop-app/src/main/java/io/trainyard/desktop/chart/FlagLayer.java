package io.trainyard.desktop.chart;

import io.trainyard.desktop.control.LabelFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Line;

/**
 * The flags over a chart: a dashed line for each, and its text where there is space. The texts of
 * important kinds come first. Use it on the JavaFX thread.
 */
final class FlagLayer extends Pane {
  private static final double ROW = 21;
  private static final int ROWS = 3;
  private static final double GAP = 4;
  private static final int MAX_LABELS = 24;

  private final PlotArea plotArea;
  private Runnable drawing = () -> {};
  private boolean drawnOutsideWindow;

  FlagLayer(PlotArea plotArea) {
    this.plotArea = plotArea;
    setMouseTransparent(true);
    setManaged(false);
    getStyleClass().add("chart-flags");
  }

  /**
   * Shows the flags within the visible range.
   *
   * @param position returns the position of a flag on the horizontal axis
   */
  void show(List<ChartFlag> flags, ToDoubleFunction<ChartFlag> position) {
    drawing = () -> draw(List.copyOf(flags), position);
    drawing.run();
  }

  /** The widths of texts are unknown before they are in a window. */
  @Override
  protected void layoutChildren() {
    if (drawnOutsideWindow) {
      drawing.run();
    }
    super.layoutChildren();
  }

  private void draw(List<ChartFlag> flags, ToDoubleFunction<ChartFlag> position) {
    drawnOutsideWindow = getScene() == null;
    getChildren().clear();
    List<LabelArea> taken = new ArrayList<>();
    List<ChartFlag> byWeight =
        flags.stream()
            .sorted(Comparator.comparing(ChartFlag::kind).thenComparingLong(ChartFlag::iteration))
            .toList();
    for (ChartFlag flag : byWeight) {
      double x = Math.round(plotArea.pixelAt(position.applyAsDouble(flag))) + 0.5;
      if (x >= PlotArea.LEFT - 1 && x <= PlotArea.LEFT + plotArea.width() + 1) {
        line(flag, x);
        label(flag, x, taken);
      }
    }
  }

  private void line(ChartFlag flag, double x) {
    double bottom = PlotArea.TOP + plotArea.height();
    boolean quiet = flag.kind() == ChartFlag.Kind.CHECKPOINT;
    Line line = new Line(x, quiet ? bottom - ChartFlag.CHECKPOINT_HEIGHT : PlotArea.TOP, x, bottom);
    line.getStyleClass().addAll("flag-line", style(flag));
    getChildren().add(0, line);
  }

  private void label(ChartFlag flag, double x, List<LabelArea> taken) {
    if (flag.text().isEmpty() || taken.size() >= MAX_LABELS) {
      return;
    }
    Label label = LabelFactory.of(flag.text(), "flag", style(flag));
    getChildren().add(label);
    label.applyCss();
    double width = label.prefWidth(-1);
    double right = PlotArea.LEFT + plotArea.width();
    double left = x + GAP + width > right ? x - GAP - width : x + GAP;
    for (int row = 0; row < ROWS; row++) {
      LabelArea area = new LabelArea(row, left - GAP, left + width + GAP);
      if (left >= PlotArea.LEFT && taken.stream().noneMatch(area::overlaps)) {
        taken.add(area);
        label.resizeRelocate(left, PlotArea.TOP + 2 + row * ROW, width, label.prefHeight(-1));
        return;
      }
    }
    getChildren().remove(label);
  }

  private static String style(ChartFlag flag) {
    return "flag-" + flag.kind().name().toLowerCase(Locale.ROOT);
  }

  /** The space that a text occupies. */
  private record LabelArea(int row, double from, double to) {
    boolean overlaps(LabelArea other) {
      return row == other.row && from < other.to && other.from < to;
    }
  }
}
