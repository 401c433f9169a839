package io.trainyard.desktop.shared.curves;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.LiveChart.Config;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;

/** The training loss and the validation score of several runs. Use it on the JavaFX thread. */
public record ComparisonCharts(Translations texts, String hint, LiveChart loss, LiveChart score) {
  /** One run, with the index of its series colour. */
  public record Curves(RunView run, int colour, PointSeries loss, PointSeries score) {
    public ChartSeries series(PointSeries points, boolean smoothed) {
      return new ChartSeries(RunTexts.name(run), colour, points, smoothed, origin(run));
    }
  }

  public static ComparisonCharts of(ChartFactory factory, String hint) {
    Translations texts = factory.context().texts();
    Config loss =
        Config.of(
            new ScoreTexts(texts, ScoreMetric.LOSS), texts.get("compare.figure.trainLoss"), hint);
    return new ComparisonCharts(
        texts, hint, factory.chart(loss), factory.chart(config(ScoreTexts.usual(texts), hint)));
  }

  /** Returns second 0 of a run's time axis, in milliseconds since the epoch. */
  public static long origin(RunView run) {
    return (run.startedAt() == null ? run.submittedAt() : run.startedAt()).toEpochMilli();
  }

  private static Config config(ScoreTexts scores, String hint) {
    return Config.of(scores, scores.get("validation"), hint);
  }

  /** Scores of different metrics cannot share an axis, so the first run decides which are drawn. */
  public void show(List<Curves> runs) {
    ScoreTexts scores =
        runs.isEmpty()
            ? ScoreTexts.usual(texts)
            : new ScoreTexts(texts, runs.get(0).run().scoreMetric());
    loss.setSeries(runs.stream().map(curves -> curves.series(curves.loss(), true)).toList());
    score.configure(config(scores, hint));
    score.setSeries(
        runs.stream()
            .filter(curves -> curves.run().scoreMetric() == scores.metric())
            .map(curves -> curves.series(curves.score(), false))
            .toList());
  }

  public void setActive(boolean now) {
    loss.setActive(now);
    score.setActive(now);
  }

  public void close() {
    loss.close();
    score.close();
  }
}
