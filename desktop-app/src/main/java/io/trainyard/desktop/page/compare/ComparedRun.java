package io.trainyard.desktop.page.compare;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.live.LiveFeeds.Feed;
import io.trainyard.desktop.shared.curves.ComparisonCharts;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.text.RunTexts;

/**
 * A run in the comparison.
 *
 * @param run its state when it was added
 * @param colour index of its series colour
 * @param data its metrics, past and live
 * @param feed the open stream that fills {@code data}
 */
record ComparedRun(RunView run, int colour, RunTelemetry data, Feed feed) {
  String runId() {
    return run.runId();
  }

  boolean isScript() {
    return run.script() != null;
  }

  String label() {
    return RunTexts.name(run);
  }

  ChartSeries validationLoss() {
    return curves().series(data.validationLoss(), false);
  }

  ComparisonCharts.Curves curves() {
    return new ComparisonCharts.Curves(run, colour, data.trainingLoss(), data.validationScore());
  }
}
