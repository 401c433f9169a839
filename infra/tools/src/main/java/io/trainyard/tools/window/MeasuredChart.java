package io.trainyard.tools.window;

import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.chart.ValueAxisRange;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Parent;
import javafx.scene.chart.LineChart;
import javafx.scene.chart.NumberAxis;
import javafx.scene.chart.XYChart;
import org.jfree.chart.ChartFactory;
import org.jfree.chart.fx.ChartViewer;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

/**
 * A chart with the sample curves. Create it on the JavaFX thread.
 *
 * @param threadSafe whether any thread may add points; otherwise only the JavaFX thread
 * @param close releases the chart
 */
record MeasuredChart(Parent node, boolean threadSafe, PointListener points, Runnable close) {
  interface PointListener {
    void add(int curve, long iteration, double value);
  }

  /** The chart of the control center, with smoothing. */
  static MeasuredChart trainyard(SampleLossCurves curves) {
    Translations texts = new Translations(Language.ENGLISH);
    LiveChart chart =
        new LiveChart(
            new LiveChart.Config("", "", "", ValueAxisRange.FROM_ZERO, texts.formats()::loss, true),
            new SharedChartSettings(),
            texts,
            new ActiveTheme(Theme.DARK),
            new UiThread(),
            () -> DesktopSettings.DEFAULT_CHARTS_PER_SECOND);
    List<ChartSeries> series = new ArrayList<>();
    List<PointSeries> growing = new ArrayList<>();
    for (int curve = 0; curve < curves.series(); curve++) {
      // Keeps all points, because the benchmark measures how fast they are drawn.
      PointSeries points = new PointSeries(Integer.MAX_VALUE);
      for (long i = 1; i <= curves.points(); i++) {
        points.add(new Point(1, i, i, curves.value(curve, i)));
      }
      growing.add(points);
      series.add(new ChartSeries(Integer.toString(curve), curve, points, true, 0));
    }
    chart.setSeries(series);
    chart.setActive(true);
    return new MeasuredChart(
        chart,
        true,
        (curve, i, value) -> growing.get(curve).add(new Point(1, i, i, value)),
        chart::close);
  }

  /** JavaFX's line chart without symbols and animation. */
  static MeasuredChart javaFx(SampleLossCurves curves) {
    LineChart<Number, Number> chart = new LineChart<>(new NumberAxis(), new NumberAxis());
    chart.setAnimated(false);
    chart.setCreateSymbols(false);
    chart.setLegendVisible(false);
    for (int curve = 0; curve < curves.series(); curve++) {
      List<XYChart.Data<Number, Number>> points = new ArrayList<>();
      for (long i = 1; i <= curves.points(); i++) {
        points.add(new XYChart.Data<>(i, curves.value(curve, i)));
      }
      XYChart.Series<Number, Number> series = new XYChart.Series<>();
      series.getData().setAll(points);
      chart.getData().add(series);
    }
    return new MeasuredChart(
        chart,
        false,
        (curve, i, value) -> chart.getData().get(curve).getData().add(new XYChart.Data<>(i, value)),
        chart.getData()::clear);
  }

  /** JFreeChart as its examples use it, with an event for each point. */
  static MeasuredChart jFreeChart(SampleLossCurves curves) {
    XYSeriesCollection data = new XYSeriesCollection();
    ChartViewer chart =
        new ChartViewer(
            ChartFactory.createXYLineChart(
                /* title= */ null, /* xAxisLabel= */ null, /* yAxisLabel= */ null, data));
    for (int curve = 0; curve < curves.series(); curve++) {
      XYSeries series = new XYSeries(curve, false);
      for (long i = 1; i <= curves.points(); i++) {
        series.add((double) i, curves.value(curve, i), false);
      }
      data.addSeries(series);
    }
    return new MeasuredChart(
        chart,
        false,
        (curve, i, value) -> data.getSeries(curve).add((double) i, value),
        data::removeAllSeries);
  }
}
