package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.DoubleFunction;
import java.util.function.IntSupplier;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * A chart that follows growing series, with flags, a cursor and zoom. It draws only while active.
 * Use it on the JavaFX thread.
 */
public final class LiveChart extends Region implements AutoCloseable {
  private static final double MIN_WIDTH = 200;
  private static final double MIN_HEIGHT = 110;
  private static final int MAX_READINGS = 8;
  private static final double READING_HEIGHT = 20;

  /** So many pixels beyond its ends, a curve still has a reading. */
  private static final double READING_REACH = 5;

  private final SharedChartSettings settings;
  private final Translations texts;
  private final ActiveTheme activeTheme;

  private final PlotArea plotArea;
  private final FlagLayer flagLayer;
  private final CursorLayer cursorLayer;
  private final Label hint = LabelFactory.placeholder("");
  private final AxisTitles titles = new AxisTitles(PlotArea.MARGINS);
  private final ChartFrameScheduler scheduler;
  private final ChartInputHandler input;
  private final Subscription listeners;
  private @Nullable ChartFrame fitted;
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
    this.input = new ChartInputHandler(settings, plotArea, cursorLayer);
    build();
    configure(config);
    this.listeners = bind();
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

  private Subscription bind() {
    input.listenTo(this);
    return Subscription.combine(
        onChange(input.valueZoom(), () -> Optional.ofNullable(fitted).ifPresent(this::show)),
        onChange(settings.smoothing(), this::requestFrame),
        onChange(settings.logarithmic(), () -> input.valueZoom().set(null)),
        onChange(settings.logarithmic(), this::requestFrame),
        onChange(settings.axis(), this::requestFrame),
        onChange(settings.zoom(), this::zoomChanged),
        onChange(settings.expectedEnd(), this::requestFrame),
        onChange(settings.allSeries(), this::requestFrame),
        onChange(settings.cursor(), this::updateCursor),
        settings.highlighted().subscribe(colour -> plotArea.highlight(colour.intValue())),
        onChange(activeTheme.theme(), plotArea::restyle));
  }

  private static Subscription onChange(ObservableValue<?> value, Runnable action) {
    return value.subscribe((before, now) -> action.run());
  }

  private void zoomChanged() {
    if (settings.zoom().get() == null) {
      input.valueZoom().set(null);
    }
    requestFrame();
  }

  public SharedChartSettings settings() {
    return settings;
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
    settings.setSeries(
        this, next.stream().filter(it -> it.points() instanceof PointSeries).toList());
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
    if (!now) {
      input.releaseCursor();
    }
    requestFrame();
  }

  /** The last frame drawn; null before the first. */
  public @Nullable ChartFrame frame() {
    return plotArea.frame();
  }

  /** Draws the last frame again in another size, for a picture. */
  public Node copy(double width, double height) {
    PlotArea area = new PlotArea(new ChartTheme(activeTheme), texts.locale());
    area.resize(width, height);
    area.showPercent(config.scale() == ValueAxisRange.SHARE);
    Optional.ofNullable(frame()).ifPresent(area::show);
    AxisTitles names = new AxisTitles(PlotArea.MARGINS);
    names.show(axisTitle(), config.quantity());
    names.resize(width, height);
    return new Pane(area.canvas(), names);
  }

  private String axisTitle() {
    return switch (settings.axis().get()) {
      case ITERATION -> texts.get("chart.axis.step");
      case TIME -> texts.get("chart.axis.time");
      case METRIC -> settings.metric();
    };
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
    fitted = next;
    plotArea.show(next.withY(input.valueZoom().get()));
    titles.show(axisTitle(), config.quantity());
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
    input.cursorMoved();
    ChartFrame frame = frame();
    double at = settings.cursor().get();
    if (frame == null || frame.isEmpty() || !(at >= frame.x().from() && at <= frame.x().to())) {
      cursorLayer.hide();
    } else {
      cursorLayer.show(
          at, title(frame.axis(), at), input.ownsCursor() ? readings(frame, at) : List.of());
    }
  }

  /** Of the curves that reach the cursor, as many as fit: those nearest to the pointer. */
  private List<Reading> readings(ChartFrame frame, double at) {
    record Found(ChartSeries series, double value) {}
    double reach = READING_REACH * frame.x().width() / plotArea.width();
    List<Found> found = new ArrayList<>();
    for (ChartSeries series : allSeries) {
      AxisRange extent = series.points().extent(frame.axis(), series.originMillis());
      if (extent != null && at >= extent.from() - reach && at <= extent.to() + reach) {
        found.add(
            new Found(series, series.points().valueAt(frame.axis(), series.originMillis(), at)));
      }
    }
    double pointed = plotArea.heightAt(input.pointerY());
    return found.stream()
        .sorted(Comparator.comparingDouble(it -> Math.abs(it.value() - pointed)))
        .limit(Math.clamp((long) (plotArea.height() / READING_HEIGHT) - 1, 4, MAX_READINGS))
        .sorted(Comparator.comparingDouble(Found::value).reversed())
        .map(it ->
            new Reading(
                it.series().name(),
                config.valueFormat().apply(it.value()),
                activeTheme.palette().series(it.series().colour())))
        .toList();
  }

  private String title(Axis axis, double at) {
    LocalFormats formats = texts.formats();
    return switch (axis) {
      case ITERATION -> texts.get("chart.step", formats.integer(Math.round(at)));
      case TIME -> formats.duration(Duration.ofSeconds(Math.round(at)));
      case METRIC -> settings.metric() + " " + new ScriptTexts(texts).value(at);
    };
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
    input.releaseCursor();
    listeners.unsubscribe();
    settings.setSeries(this, List.of());
    scheduler.close();
  }
}
