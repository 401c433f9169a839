package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.DoubleFunction;
import java.util.function.IntSupplier;
import javafx.geometry.Insets;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * A chart that follows growing series, with flags, a cursor and zoom. It draws only while active.
 * Use it on the JavaFX thread.
 */
public final class LiveChart extends Region implements AutoCloseable {
  private static final double MIN_WIDTH = 200;
  private static final double MIN_HEIGHT = 110;

  private final SharedChartSettings settings;
  private final Translations texts;
  private final ActiveTheme activeTheme;

  private final PlotArea plotArea;
  private final FlagLayer flagLayer;
  private final CursorLayer cursorLayer;
  private final Label hint = LabelFactory.placeholder("");
  private final AxisTitles titles = new AxisTitles(PlotArea.MARGINS);
  private final ChartFrameScheduler scheduler;
  private Config config;
  private List<ChartSeries> allSeries = List.of();
  private List<ChartFlag> flags = List.of();
  private boolean active;

  /**
   * The description of a chart.
   *
   * @param name title for screen readers
   * @param quantity title of the vertical axis
   * @param hint text shown while there are no points
   * @param valueFormat formats the values at the cursor
   * @param hasLogarithm whether the vertical axis can be logarithmic
   */
  public record Config(
      String name,
      String quantity,
      String hint,
      ValueAxisRange scale,
      DoubleFunction<String> valueFormat,
      boolean hasLogarithm) {
    /** A chart of scores, whose axis and format follow from their metric. */
    public static Config of(ScoreTexts scores, String name, String hint) {
      boolean share = scores.metric().isShare();
      return new Config(
          name,
          scores.get("name"),
          hint,
          share ? ValueAxisRange.SHARE : ValueAxisRange.FROM_ZERO,
          scores::value,
          !share);
    }
  }

  /**
   * @param ui runs work on the JavaFX thread
   * @param framesPerSecond the highest frame rate, read repeatedly by a background thread
   */
  public LiveChart(
      Config config,
      SharedChartSettings settings,
      Translations texts,
      ActiveTheme activeTheme,
      Executor ui,
      IntSupplier framesPerSecond) {
    this.settings = settings;
    this.texts = texts;
    this.activeTheme = activeTheme;
    this.config = config;
    this.plotArea = new PlotArea(new ChartTheme(activeTheme), texts.locale());
    this.flagLayer = new FlagLayer(plotArea);
    this.cursorLayer = new CursorLayer(plotArea);
    this.scheduler =
        new ChartFrameScheduler(
            config.scale(),
            ui,
            this::show,
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("charts")));
    scheduler.scheduleFrame(framesPerSecond);
    build();
    configure(config);
    bind();
  }

  private void build() {
    getStyleClass().add("chart-pane");
    setFocusTraversable(true);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);

    setMinSize(MIN_WIDTH, MIN_HEIGHT);

    // Without a frame, there is nothing but the hint to show.
    plotArea.canvas().setVisible(false);
    titles.visibleProperty().bind(plotArea.canvas().visibleProperty());
    getChildren().addAll(plotArea.canvas(), titles, flagLayer, cursorLayer, hint);
  }

  private void bind() {
    new ChartInputHandler(settings, plotArea, cursorLayer).listenTo(this);
    settings.smoothing().addListener((p, before, now) -> requestFrame());
    settings.logarithmic().addListener((p, before, now) -> requestFrame());
    settings.axis().addListener((p, before, now) -> requestFrame());
    settings.zoom().addListener((p, before, now) -> requestFrame());
    settings.expectedEnd().addListener((p, before, now) -> requestFrame());
    settings.allSeries().addListener((p, before, now) -> requestFrame());
    settings.cursor().addListener((p, before, now) -> updateCursor());
    activeTheme.theme().addListener((p, before, now) -> plotArea.restyle());
  }

  /** Call it before {@link #setSeries} if the next series measure something else. */
  public void configure(Config next) {
    config = next;
    setAccessibleText(next.name());
    hint.setText(next.hint());
    plotArea.showPercent(next.scale() == ValueAxisRange.SHARE);
    scheduler.setScale(next.scale());
  }

  /** Makes a heading follow the name of the chart. */
  public <T extends Labeled> T titling(T heading) {
    heading.textProperty().bind(accessibleTextProperty());
    return heading;
  }

  public void setSeries(List<ChartSeries> next) {
    allSeries = List.copyOf(next);
    scheduler.setSeries(allSeries);
    settings.setSeries(this, allSeries);
    requestFrame();
  }

  public void setFlags(List<ChartFlag> next) {
    if (!next.equals(flags)) {
      flags = List.copyOf(next);
      drawFlags();
    }
  }

  /** Starts or stops drawing. Stop it while the chart is not visible. */
  public void setActive(boolean now) {
    active = now;
    requestFrame();
  }

  /** The last frame drawn; null before the first. */
  public @Nullable ChartFrame frame() {
    return plotArea.frame();
  }

  private void requestFrame() {
    scheduler.request(active ? request() : null);
  }

  private ChartFrameRequest request() {
    return new ChartFrameRequest(
        settings.axis().get(),
        settings.smoothing().get(),
        config.hasLogarithm() && settings.logarithmic().get(),
        settings.zoom().get(),
        settings.axis().get() == Axis.ITERATION ? settings.expectedEnd().get() : Double.NaN,
        (int) Math.round(plotArea.width()),
        settings.allSeries().get());
  }

  private void show(ChartFrame next) {
    ChartFrame before = frame();
    boolean moved = before == null || !before.x().equals(next.x());
    plotArea.show(next);
    titles.show(
        texts.get(next.axis() == Axis.TIME ? "chart.axis.time" : "chart.axis." + settings.unit()),
        config.quantity());
    hint.setVisible(next.isEmpty());
    plotArea.canvas().setVisible(!next.isEmpty());
    if (moved) {
      drawFlags();
    }
    updateCursor();
  }

  private void drawFlags() {
    ChartFrame frame = frame();
    if (frame == null || frame.isEmpty()) {
      flagLayer.show(List.of(), ChartFlag::iteration);
    } else if (frame.axis() == Axis.ITERATION) {
      flagLayer.show(flags, ChartFlag::iteration);
    } else {
      long origin = allSeries.isEmpty() ? 0 : allSeries.get(0).originMillis();
      flagLayer.show(flags, flag -> (flag.atMillis() - origin) / 1000.0);
    }
  }

  private void updateCursor() {
    ChartFrame frame = frame();
    double at = settings.cursor().get();
    if (frame == null || frame.isEmpty() || Double.isNaN(at)) {
      cursorLayer.hide();
      return;
    }
    List<Reading> readings = new ArrayList<>();
    for (ChartSeries series : allSeries) {
      Point point = series.points().nearest(frame.axis(), series.originMillis(), at);
      if (point != null) {
        readings.add(
            new Reading(
                series.name(),
                config.valueFormat().apply(point.value()),
                activeTheme.palette().series(series.colour())));
      }
    }
    cursorLayer.show(at, title(frame.axis(), at), readings);
  }

  private String title(Axis axis, double at) {
    LocalFormats formats = texts.formats();
    return axis == Axis.ITERATION
        ? texts.get("chart." + settings.unit(), formats.integer(Math.round(at)))
        : formats.duration(Duration.ofSeconds(Math.round(at)));
  }

  @Override
  protected void layoutChildren() {
    Insets insets = getInsets();
    double width = getWidth() - insets.getLeft() - insets.getRight();
    double height = getHeight() - insets.getTop() - insets.getBottom();
    boolean resized = plotArea.resize(width, height);
    plotArea.canvas().relocate(insets.getLeft(), insets.getTop());
    titles.resizeRelocate(insets.getLeft(), insets.getTop(), width, height);
    flagLayer.resizeRelocate(insets.getLeft(), insets.getTop(), width, height);
    cursorLayer.resizeRelocate(insets.getLeft(), insets.getTop(), width, height);
    double wide = Math.min(width - 2 * PlotArea.RIGHT, 420);
    double high = hint.prefHeight(wide);
    hint.resizeRelocate((width - wide) / 2, (height - high) / 2, wide, high);
    if (resized) {
      requestFrame();
      drawFlags();
    }
  }

  @Override
  protected double computePrefWidth(double height) {
    return 2 * MIN_WIDTH;
  }

  @Override
  protected double computePrefHeight(double width) {
    return 2 * MIN_HEIGHT;
  }

  @Override
  public void close() {
    settings.setSeries(this, List.of());
    scheduler.close();
  }
}
