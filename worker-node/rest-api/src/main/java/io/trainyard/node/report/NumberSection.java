package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Estimate;
import io.trainyard.node.report.Plot.Ink;
import io.trainyard.node.report.Plot.Point;
import java.util.List;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

record NumberSection(@Nullable String errorFigures, int shown, Plot predictions, Plot errors) {
  static @Nullable NumberSection of(ReportContent content) {
    List<Point> points =
        content.assessment().points().stream()
            .map(p -> new Point(p.actual(), p.predicted()))
            .toList();
    Estimate estimate = content.assessment().estimate();
    if (points.isEmpty() || estimate == null) {
      return null;
    }
    String name = Words.printable(content.numberName());
    Axis actual =
        Axis.around(
            "True " + name, points.stream().flatMapToDouble(p -> DoubleStream.of(p.x(), p.y())), 0);
    List<Point> exact =
        DoubleStream.of(actual.from(), actual.tick(actual.steps()))
            .mapToObj(v -> new Point(v, v))
            .toList();
    List<Point> errors = points.stream().map(p -> new Point(p.x(), p.y() - p.x())).toList();
    DoubleStream bothSigns = errors.stream().flatMapToDouble(p -> DoubleStream.of(p.y(), -p.y()));
    return new NumberSection(
        estimate.errorFigures("R²").orElse(null),
        points.size(),
        new Plot("Predictions", actual, actual.titled("Predicted " + name))
            .dots("item", Ink.FIRST, 2, points)
            .line("no error", Ink.GUIDE, exact),
        new Plot("Errors", actual, Axis.around("Predicted minus true", bothSigns, 0))
            .dots("item", Ink.FIRST, 2, errors)
            .line("no error", Ink.GUIDE, exact.stream().map(p -> new Point(p.x(), 0)).toList()));
  }
}
