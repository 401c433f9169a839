package io.trainyard.tools.bench;

import java.util.List;

/** The metrics of a node in Prometheus' text format. */
record PrometheusMetrics(String text) {

  /** Those of several nodes, which are then summed up together. */
  static PrometheusMetrics of(List<String> nodes) {
    return new PrometheusMetrics(String.join("\n", nodes));
  }

  /** The sum of all series with this exact name and at least these labels; 0 if there is none. */
  double sum(String name, String... labels) {
    return text.lines()
        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
        .filter(line -> labels(line).containsAll(List.of(labels)))
        .mapToDouble(line -> value(line, name))
        .filter(Double::isFinite)
        .sum();
  }

  private static List<String> labels(String line) {
    String inside = line.substring(line.indexOf('{') + 1, Math.max(0, line.lastIndexOf('}')));
    return List.of(inside.split(",", -1));
  }

  /** A timestamp may follow the value. */
  private static double value(String line, String name) {
    int labelsEnd = line.lastIndexOf('}');
    String rest = line.substring(labelsEnd < 0 ? name.length() : labelsEnd + 1);
    String value = rest.strip().split(" ", 2)[0];
    return switch (value) {
      case "+Inf" -> Double.POSITIVE_INFINITY;
      case "-Inf" -> Double.NEGATIVE_INFINITY;
      default -> Double.parseDouble(value);
    };
  }
}
