package io.trainyard.node.report;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.report.Plot.Ink;
import io.trainyard.node.report.Plot.Point;
import java.util.List;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

record LearningSection(ReportContent content) {
  Plot loss() {
    List<Point> training = curve(Metric.Epoch::trainLoss);
    List<Point> validation = curve(Metric.Epoch::validationLoss);
    DoubleStream losses =
        Stream.concat(training.stream(), validation.stream()).mapToDouble(Point::y);
    Axis up = Axis.around("Loss", DoubleStream.concat(DoubleStream.of(0), losses), 0);
    return new Plot("Loss after each epoch", epochAxis(), up)
        .line("training", Ink.SECOND, training)
        .line("validation", Ink.FIRST, validation);
  }

  /** Returns null for a forecast, because the error of its network alone is not the verdict's. */
  @Nullable Plot scores() {
    LabelWords label = content.label();
    List<Point> scores = curve(label::scoreAfter);
    if (content.isForecast() || scores.isEmpty()) {
      return null;
    }
    Integer best = content.result().bestEpoch();
    List<Point> kept = scores.stream().filter(at -> best != null && at.x() == best).toList();
    String mark = content.hasFolds() ? "mean epoch that the folds kept" : "kept as the model";
    Axis up = Axis.around(label.scoreAxis(), scores.stream().mapToDouble(Point::y), 0);
    return new Plot(label.score() + " after each epoch", epochAxis(), up)
        .line("validation", Ink.FIRST, scores)
        .dots(mark, Ink.SECOND, 5, kept);
  }

  private Axis epochAxis() {
    return Axis.around("Epoch", content.epochs().stream().mapToDouble(Metric.Epoch::epoch), 1);
  }

  private List<Point> curve(Function<Metric.Epoch, @Nullable Double> value) {
    return content.epochs().stream()
        .flatMap(
            epoch -> Stream.ofNullable(value.apply(epoch)).map(y -> new Point(epoch.epoch(), y)))
        .toList();
  }
}
