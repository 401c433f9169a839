package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.node.report.Plot.Ink;
import io.trainyard.node.report.Plot.Point;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The ROC and precision-recall curves of a model of two classes.
 *
 * @param stored the threshold that a user has stored
 */
record ThresholdSection(ThresholdCurve curve, @Nullable Double stored) {
  String sentence() {
    return curve.sentence(threshold());
  }

  Plot roc() {
    String caption = "ROC curve, area " + Words.number(curve.rocArea(), 3);
    Plot plot =
        new Plot(caption, Axis.ofPercent("False positive rate"), Axis.ofPercent("Recall"))
            .line("guessing", Ink.GUIDE, List.of(percent(0, 0), percent(1, 1)));
    return withCurve(plot, point -> percent(point.falsePositiveRate(), point.recall()));
  }

  Plot precision() {
    String caption =
        "Precision-recall curve, average precision " + Words.number(curve.averagePrecision(), 3);
    Plot plot = new Plot(caption, Axis.ofPercent("Recall"), Axis.ofPercent("Precision"));
    return withCurve(plot, point -> percent(point.recall(), point.precision()));
  }

  private Plot withCurve(Plot plot, Function<ThresholdCurve.Point, Point> place) {
    String mark =
        (stored == null ? "threshold " : "stored threshold ") + Words.number(threshold(), 6);
    return plot.line("model", Ink.FIRST, curve.points().stream().map(place).toList())
        .dots(mark, Ink.SECOND, 5, List.of(place.apply(curve.nearest(threshold()))));
  }

  private double threshold() {
    return Objects.requireNonNullElse(stored, Threshold.EVEN);
  }

  private static Point percent(double x, double y) {
    return new Point(100 * x, 100 * y);
  }
}
