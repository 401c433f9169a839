package io.trainyard.desktop.shared.curves;

import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.preferences.DesktopSettingsStore;

/**
 * Saves smoothing, scale and axis of the charts of a page. Does not save the zoom. Use it on the
 * JavaFX thread.
 */
public final class ChartPreferences {
  private final DesktopSettingsStore preferences;
  private final String name;
  private final SharedChartSettings chartSettings;

  /** Restores the options that desktop.json has under this name. */
  public ChartPreferences(
      DesktopSettingsStore preferences, String name, SharedChartSettings chartSettings) {
    this.preferences = preferences;
    this.name = name;
    this.chartSettings = chartSettings;
    ChartOptions options = preferences.view(name, ChartOptions.class, view());
    chartSettings.smoothing().set(options.smoothing());
    chartSettings.logarithmic().set(options.logarithmic());
    chartSettings.axis().set(options.axis());
  }

  /** The options as saved in desktop.json. */
  record ChartOptions(double smoothing, boolean logarithmic, Axis axis) {
    ChartOptions {
      smoothing =
          smoothing >= 0 && smoothing < 1 ? smoothing : SharedChartSettings.DEFAULT_SMOOTHING;
      axis = axis == null ? Axis.ITERATION : axis;
    }
  }

  private ChartOptions view() {
    return new ChartOptions(
        chartSettings.smoothing().get(),
        chartSettings.logarithmic().get(),
        chartSettings.axis().get());
  }

  public void save() {
    preferences.remember(name, view());
  }
}
