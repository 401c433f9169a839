package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.script.RankMetrics;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a script that share a chart, such as "train/loss" and "val/loss".
 *
 * @param names those of the training first
 */
record MetricGroup(String quantity, List<String> names) {
  static final int MAX_CURVES = 4;

  /**
   * The loss comes first, then what is validated, then the rest in the order of logging, with the
   * script's own before what Trainyard has measured. Of that, the gain of the ranks comes first.
   */
  static List<MetricGroup> of(List<String> names, @Nullable String loss) {
    return names.stream()
        .collect(
            Collectors.groupingBy(MetricGroup::quantityOf, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .flatMap(same -> split(same.getKey(), same.getValue()))
        .sorted(
            Comparator.comparing((MetricGroup group) -> loss == null || !group.names.contains(loss))
                .thenComparing(group -> group.names.stream().noneMatch(LoggedNames::isHeldOut))
                .thenComparing(MetricGroup::isAutomatic)
                .thenComparing(group -> !group.showsGain()))
        .toList();
  }

  /** The ranks of a script share a chart for each of their loads. */
  private static String quantityOf(String name) {
    return RankMetrics.quantity(name)
        .map("auto ranks "::concat)
        .orElseGet(() -> LoggedNames.quantity(name));
  }

  private static Stream<MetricGroup> split(String quantity, List<String> names) {
    List<String> sorted =
        names.stream().sorted(Comparator.comparing(LoggedNames::isHeldOut)).toList();
    return IntStream.iterate(0, from -> from < sorted.size(), from -> from + MAX_CURVES)
        .mapToObj(from ->
            new MetricGroup(
                quantity, sorted.subList(from, Math.min(sorted.size(), from + MAX_CURVES))));
  }

  /** These count optimizer steps, so they share no chart with a script's, which may be epochs. */
  private boolean isAutomatic() {
    return names.getFirst().startsWith("auto/");
  }

  private boolean showsGain() {
    return names.contains(RankMetrics.SPEED_UP) || names.contains(RankMetrics.LINK);
  }

  /** The whole names of four ranks do not fit into a legend. */
  String label(String name) {
    if (names.size() == 1 || RankMetrics.quantity(name).isEmpty()) {
      return name;
    }
    return name.equals(names.getFirst())
        ? name.substring("auto/".length())
        : name.replaceAll("\\D", "") + ":";
  }

  boolean matches(String typed) {
    String part = typed.strip().toLowerCase(Locale.ROOT);
    return names.stream().anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(part));
  }

  /** The training has the first colour and the validation the second, as in other runs. */
  int colour(String name) {
    return names.indexOf(name) + (LoggedNames.isHeldOut(names.get(0)) ? 1 : 0);
  }
}
