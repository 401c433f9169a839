package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.report.Plot.Ink;
import io.trainyard.node.report.Plot.Point;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sections of a report that consist of charts. */
final class ChartSections {
  private static final int MOST_COLUMNS = 15;

  private ChartSections() {}

  static Html learning(ReportContent content) {
    List<Metric.Epoch> epochs = content.epochs();
    if (epochs.isEmpty()) {
      return Html.EMPTY;
    }
    Axis across = Axis.around("Epoch", epochs.stream().mapToDouble(Metric.Epoch::epoch), 1);
    List<Point> training = curve(epochs, Metric.Epoch::trainLoss);
    List<Point> validation = curve(epochs, Metric.Epoch::validationLoss);
    DoubleStream losses =
        Stream.concat(training.stream(), validation.stream()).mapToDouble(Point::y);
    Html loss =
        new Plot(across, Axis.around("Loss", DoubleStream.concat(DoubleStream.of(0), losses), 0))
            .line("training", Ink.SECOND, training)
            .line("validation", Ink.FIRST, validation)
            .figure("Loss after each epoch");
    Html folds =
        content.folds() > 1 ? Html.note("The mean of " + content.folds() + " folds.") : Html.EMPTY;
    return Html.section("learning", "Learning curves", folds, pair(loss, scores(content, across)));
  }

  private static Html scores(ReportContent content, Axis across) {
    boolean number = content.isNumber();
    List<Point> scores =
        curve(
                content.epochs(),
                number ? Metric.Epoch::validationError : Metric.Epoch::validationAccuracy)
            .stream()
            .map(point -> number ? point : new Point(point.x(), 100 * point.y()))
            .toList();
    if (scores.isEmpty()) {
      return Html.EMPTY;
    }
    Integer best = content.result().bestEpoch();
    String title = number ? "Mean absolute error" : "Accuracy (%)";
    return new Plot(across, Axis.around(title, scores.stream().mapToDouble(Point::y), 0))
        .line("validation", Ink.FIRST, scores)
        .dots(
            content.folds() > 1 ? "mean epoch that the folds kept" : "kept as the model",
            Ink.SECOND,
            5,
            scores.stream().filter(at -> best != null && at.x() == best).toList())
        .figure((number ? "Error" : "Accuracy") + " after each epoch");
  }

  private static List<Point> curve(
      List<Metric.Epoch> epochs, Function<Metric.Epoch, @Nullable Double> value) {
    return epochs.stream()
        .flatMap(one -> Stream.ofNullable(value.apply(one)).map(y -> new Point(one.epoch(), y)))
        .toList();
  }

  static Html threshold(ReportContent content) {
    ThresholdCurve curve = content.assessment().curve();
    if (curve == null || curve.points().isEmpty()) {
      return Html.EMPTY;
    }
    double threshold = Objects.requireNonNullElse(content.threshold(), Threshold.EVEN);
    ThresholdCurve.Point at = curve.nearest(threshold);
    String mark =
        (content.threshold() == null ? "threshold " : "stored threshold ")
            + Words.number(threshold, 6);
    Html roc =
        new Plot(Axis.ofPercent("False positive rate"), Axis.ofPercent("Recall"))
            .line("guessing", Ink.GUIDE, List.of(percent(0, 0), percent(1, 1)))
            .line(
                "model",
                Ink.FIRST,
                curve.points().stream()
                    .map(p -> percent(p.falsePositiveRate(), p.recall()))
                    .toList())
            .dots(mark, Ink.SECOND, 5, List.of(percent(at.falsePositiveRate(), at.recall())))
            .figure("ROC curve, area " + Words.number(curve.rocArea(), 3));
    Html precision =
        new Plot(Axis.ofPercent("Recall"), Axis.ofPercent("Precision"))
            .line(
                "model",
                Ink.FIRST,
                curve.points().stream().map(p -> percent(p.recall(), p.precision())).toList())
            .dots(mark, Ink.SECOND, 5, List.of(percent(at.recall(), at.precision())))
            .figure(
                "Precision-recall curve, average precision "
                    + Words.number(curve.averagePrecision(), 3));
    return Html.section(
        "threshold",
        "Finding \"" + curve.positive() + "\"",
        Html.note(curve.sentence(threshold) + " Each point of a curve is another threshold."),
        pair(roc, precision));
  }

  static Html numbers(ReportContent content) {
    List<Point> points =
        content.assessment().points().stream()
            .map(p -> new Point(p.actual(), p.predicted()))
            .toList();
    Estimate estimate = content.assessment().estimate();
    if (points.isEmpty() || estimate == null) {
      return Html.EMPTY;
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
    return Html.section(
        "numbers",
        "Predicted against true",
        Html.note(
            estimate.errorFigures("R²").map(text -> text + ". ").orElse("")
                + "The charts show "
                + points.size()
                + " of the items."),
        pair(
            new Plot(actual, actual.titled("Predicted " + name))
                .dots("item", Ink.FIRST, 2, points)
                .line("no error", Ink.GUIDE, exact)
                .figure("Predictions"),
            new Plot(actual, Axis.around("Predicted minus true", bothSigns, 0))
                .dots("item", Ink.FIRST, 2, errors)
                .line("no error", Ink.GUIDE, exact.stream().map(p -> new Point(p.x(), 0)).toList())
                .figure("Errors")));
  }

  static Html columns(ReportContent content) {
    List<ColumnImportance> all = content.assessment().importance();
    if (all.isEmpty()) {
      return Html.EMPTY;
    }
    double largest = all.get(0).loss();
    List<Bar> bars =
        all.stream().limit(MOST_COLUMNS).map(one -> bar(one, largest, content.isNumber())).toList();
    return Html.section(
        "columns",
        "Columns that matter most",
        Html.note(
            "How much %s if the cells of one column are shuffled. A grey bar may be chance. Columns that say the same share their importance, and none of this proves a cause.%s"
                .formatted(
                    content.isNumber() ? "the error grows" : "accuracy is lost",
                    all.size() > bars.size()
                        ? " These are %s of %s columns.".formatted(bars.size(), all.size())
                        : "")),
        Bar.chart(bars, bars.stream().mapToDouble(Bar::high).max().orElseThrow()));
  }

  /** All amounts end at the third digit of the largest one; further digits would be noise. */
  private static Bar bar(ColumnImportance column, double largest, boolean number) {
    double unit = largest > 0 ? Math.pow(10, Math.floor(Math.log10(largest)) - 2) : 1;
    double loss = column.loss();
    String text =
        number
            ? Words.amount(Math.rint(loss / unit) * unit)
            : String.format(Locale.ROOT, "%.1f points", 100 * loss);
    return new Bar(
        column.column(),
        loss,
        loss - column.noise(),
        loss + column.noise(),
        text,
        loss <= column.noise());
  }

  private static Point percent(double x, double y) {
    return new Point(100 * x, 100 * y);
  }

  private static Html pair(Html left, Html right) {
    return Html.of("<div class=\"pair\">{}{}</div>", left, right);
  }
}
