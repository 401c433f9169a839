package io.trainyard.desktop.shared.curves;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.task.ManualTaskExecutor;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChartPreferencesTest {
  @TempDir Path folder;

  @Test
  void restoresTheChartOptionsAfterARestart() throws IOException {
    DesktopSettingsStore before = open();
    SharedChartSettings chosen = new SharedChartSettings();
    ChartPreferences memory = new ChartPreferences(before, "run.view", chosen);
    chosen.smoothing().set(0.5);
    chosen.logarithmic().set(true);
    chosen.axis().set(Axis.TIME);
    memory.save();
    before.close();

    DesktopSettingsStore after = open();
    SharedChartSettings chartSettings = new SharedChartSettings();
    new ChartPreferences(after, "run.view", chartSettings);

    assertThat(chartSettings.smoothing().get()).isEqualTo(0.5);
    assertThat(chartSettings.logarithmic().get()).isTrue();
    assertThat(chartSettings.axis().get()).isEqualTo(Axis.TIME);
  }

  private DesktopSettingsStore open() {
    return DesktopSettingsStore.open(
        folder.resolve("desktop.json"), new ManualTaskExecutor().tasks());
  }
}
