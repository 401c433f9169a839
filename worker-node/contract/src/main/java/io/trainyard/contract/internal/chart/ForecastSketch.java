package io.trainyard.contract.internal.chart;

import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.ForecastChart.Part;
import io.trainyard.contract.model.PredictedNumber;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lines and areas of one chart of a series, for the report and the control center.
 *
 * @param first the index of the first time that is drawn
 * @param end the index after the last time that is drawn
 * @param parts the forecast, or the backtests
 */
public record ForecastSketch(ForecastChart chart, int first, int end, List<Part> parts) {
  private static final int HORIZONS_OF_HISTORY = 4;
  private static final int MIN_OF_HISTORY = 30;

  /** Values are limited, because differences of an imported run's numbers could overflow. */
  private static final double LARGEST = 1e100;

  /** A value at a position among the times. */
  public record Point(double time, double value) {}

  /** Shows the forecast with so little history that single steps can be told apart. */
  public static ForecastSketch ofForecast(ForecastChart chart) {
    Part forecast = chart.forecast();
    int history = Math.max(MIN_OF_HISTORY, HORIZONS_OF_HISTORY * forecast.steps().size());
    return new ForecastSketch(
        chart, Math.max(0, forecast.from() - history), chart.times().size(), List.of(forecast));
  }

  public static ForecastSketch ofBacktests(ForecastChart chart) {
    int end = chart.values().size();
    int tested = chart.backtests().stream().mapToInt(Part::from).min().orElse(end);
    int history = Math.max(MIN_OF_HISTORY / 2, (end - tested) / 4);
    return new ForecastSketch(chart, Math.max(0, tested - history), end, chart.backtests());
  }

  /** Where the horizontal axis begins. Each time has the width 1, so that one step has an area. */
  public double left() {
    return first - 0.5;
  }

  public double width() {
    return Math.max(1, end - first);
  }

  /** The value that a time had; empty for a gap and for the future. */
  public Optional<Double> actual(int time) {
    return Optional.ofNullable(time < chart.values().size() ? chart.values().get(time) : null)
        .filter(value -> Math.abs(value) <= LARGEST);
  }

  public Optional<PredictedNumber> predicted(int time) {
    return parts.stream()
        .filter(part -> part.from() <= time && time < part.from() + part.steps().size())
        .map(part -> part.steps().get(time - part.from()))
        .findFirst();
  }

  /** One line for each stretch between gaps. */
  public List<List<Point>> history() {
    List<List<Point>> lines = new ArrayList<>();
    for (int time = first; time < end; time++) {
      if (actual(time).isPresent()) {
        if (time == first || actual(time - 1).isEmpty()) {
          lines.add(new ArrayList<>());
        }
        lines.getLast().add(new Point(time, actual(time).orElseThrow()));
      }
    }
    return lines;
  }

  /** One line for each part. */
  public List<List<Point>> predictions() {
    return parts.stream().map(part -> line(part, PredictedNumber::value)).toList();
  }

  /** The outline of each part's range. */
  public List<List<Point>> ranges() {
    return parts.stream().map(ForecastSketch::outline).toList();
  }

  private static List<Point> outline(Part part) {
    List<Point> outline = widened(line(part, PredictedNumber::low));
    Collections.reverse(outline);
    outline.addAll(widened(line(part, PredictedNumber::high)));
    return outline;
  }

  /**
   * Extends both ends by less than half a step, so that a gap shows where the next backtest starts.
   */
  private static List<Point> widened(List<Point> line) {
    List<Point> wider = new ArrayList<>(line);
    if (!line.isEmpty()) {
      Point last = line.getLast();
      wider.add(0, new Point(line.get(0).time() - 0.3, line.get(0).value()));
      wider.add(new Point(last.time() + 0.3, last.value()));
    }
    return wider;
  }

  private static List<Point> line(Part part, ToDoubleFunction<PredictedNumber> value) {
    return IntStream.range(0, part.steps().size())
        .mapToObj(i -> new Point(part.from() + i, value.applyAsDouble(part.steps().get(i))))
        .filter(point -> Math.abs(point.value()) <= LARGEST)
        .toList();
  }

  /** Returns all values that the vertical axis must hold. */
  public DoubleStream values() {
    return Stream.of(history(), predictions(), ranges())
        .flatMap(List::stream)
        .flatMap(List::stream)
        .mapToDouble(Point::value);
  }

  /**
   * Returns at most so many positions to label. One is the start of a part, and none is so near an
   * end that its label would be cut.
   */
  public List<Integer> ticks(int maxTicks) {
    int distance = (int) Math.ceil(width() / Math.max(1, maxTicks));
    int anchor = parts.isEmpty() ? first : parts.get(0).from();
    return IntStream.range(first + distance / 3, end - distance / 3)
        .filter(time -> (time - anchor) % distance == 0)
        .boxed()
        .toList();
  }

  /** The time at a position, without seconds that are 0. */
  public String label(int time) {
    return chart.times().get(time).replaceFirst("( \\d\\d:\\d\\d):00$", "$1");
  }
}
