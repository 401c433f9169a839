package io.trainyard.node.monitor;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.trainyard.contract.cluster.LoadHistory.Sample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The load of all services and computers in one span of time; a line of the file.
 *
 * @param from the end of the step before; equal to {@code to} if the master has not watched before
 */
record LoadStep(
    Instant from, Instant to, Map<String, Sample> services, Map<String, Sample> computers) {
  static final long COARSE_SECONDS = 120;

  LoadStep {
    Objects.requireNonNull(from);
    Objects.requireNonNull(to);
    services = Map.copyOf(services);
    computers = Map.copyOf(computers);
  }

  /** Joins the steps of each two minutes that end before a time, but never across a gap. */
  static List<LoadStep> coarse(List<LoadStep> steps, Instant before) {
    List<LoadStep> joined = new ArrayList<>();
    for (int first = 0, end = 1; end <= steps.size(); end++) {
      LoadStep last = steps.get(end - 1);
      if (end == steps.size() || slot(last.to) >= slot(before) || !last.joins(steps.get(end))) {
        joined.add(end - first == 1 ? last : join(steps.subList(first, end)));
        first = end;
      }
    }
    return joined;
  }

  /** The first step after a gap stays alone, so that it tells when the gap ended. */
  private boolean joins(LoadStep next) {
    return from.isBefore(to) && next.from.equals(to) && slot(next.to) == slot(to);
  }

  private static long slot(Instant time) {
    return time.getEpochSecond() / COARSE_SECONDS;
  }

  private static LoadStep join(List<LoadStep> steps) {
    return new LoadStep(
        steps.get(0).from,
        steps.getLast().to,
        means(steps, LoadStep::services),
        means(steps, LoadStep::computers));
  }

  private static Map<String, Sample> means(
      List<LoadStep> steps, Function<LoadStep, Map<String, Sample>> part) {
    return steps.stream()
        .flatMap(step -> part.apply(step).entrySet().stream())
        .collect(
            groupingBy(
                Map.Entry::getKey,
                mapping(Map.Entry::getValue, collectingAndThen(toList(), LoadStep::mean))));
  }

  private static Sample mean(List<Sample> samples) {
    Double memory = mean(samples, Sample::memoryBytes);
    Double disk = mean(samples, Sample::diskBytes);
    return new Sample(
        samples.getLast().at(),
        mean(samples, Sample::processor),
        memory == null ? null : Math.round(memory),
        disk == null ? null : Math.round(disk),
        mean(samples, Sample::throughput),
        mean(samples, Sample::latencyMillis),
        mean(samples, Sample::bytesPerSecond));
  }

  private static @Nullable Double mean(
      List<Sample> samples, Function<Sample, @Nullable Number> figure) {
    OptionalDouble mean =
        samples.stream()
            .map(figure)
            .filter(Objects::nonNull)
            .mapToDouble(Number::doubleValue)
            .average();
    return mean.isPresent() ? Math.round(mean.getAsDouble() * 1e4) / 1e4 : null;
  }
}
