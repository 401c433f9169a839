package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.run.RunTimeline.Slice;
import io.trainyard.contract.telemetry.Heartbeat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Keeps how the workers of the latest runs have spent their time, from heartbeats. Thread-safe. */
final class Timelines {
  static final int MAX_RUNS = 100;
  static final int MAX_SLICES = 300;

  /** A heartbeat can be this late without any time missing. */
  private static final Duration JITTER = Duration.ofMillis(1500);

  /** The run that was active last comes last. */
  private final Map<String, Map<String, Lane>> runs = new LinkedHashMap<>();

  private record Lane(String computer, List<Slice> slices) {}

  synchronized void add(Heartbeat.OfWorker heartbeat, Instant at) {
    String run =
        heartbeat.runs().isEmpty() ? heartbeat.helpedRunId() : heartbeat.runs().get(0).runId();
    Computer computer = heartbeat.computer();
    if (run == null || computer == null || computer.work() == null) {
      return;
    }
    Map<String, Lane> lanes = Objects.requireNonNullElseGet(runs.remove(run), LinkedHashMap::new);
    runs.put(run, lanes);
    if (runs.size() > MAX_RUNS) {
      runs.remove(runs.keySet().iterator().next());
    }
    append(
        lanes
            .computeIfAbsent(
                heartbeat.owner().workerId(), first -> new Lane(computer.name(), new ArrayList<>()))
            .slices(),
        computer.work(),
        at);
  }

  private static void append(List<Slice> slices, Computer.Work work, Instant to) {
    Instant from = to.minusMillis(Math.round(work.seconds() * 1e3));
    if (!slices.isEmpty() && from.isBefore(slices.get(slices.size() - 1).to().plus(JITTER))) {
      from = slices.get(slices.size() - 1).to();
    }
    if (from.isBefore(to)) {
      slices.add(new Slice(from, to, work.computing(), work.exchanging()));
    }
    if (slices.size() > MAX_SLICES) {
      joinShortest(slices);
    }
  }

  /** Joining keeps a long run's resolution even. A gap within the pair counts as waiting. */
  private static void joinShortest(List<Slice> slices) {
    int at =
        IntStream.range(1, slices.size())
            .boxed()
            .min(
                Comparator.comparingDouble(
                    i -> millis(slices.get(i - 1).from(), slices.get(i).to())))
            .orElseThrow();
    Slice second = slices.remove(at);
    Slice first = slices.get(at - 1);
    double all = Math.max(1, millis(first.from(), second.to()));
    double ofFirst = millis(first.from(), first.to()) / all;
    double ofSecond = millis(second.from(), second.to()) / all;
    slices.set(
        at - 1,
        new Slice(
            first.from(),
            second.to(),
            ofFirst * first.computing() + ofSecond * second.computing(),
            ofFirst * first.exchanging() + ofSecond * second.exchanging()));
  }

  private static double millis(Instant from, Instant to) {
    return (double) Duration.between(from, to).toMillis();
  }

  synchronized RunTimeline of(String runId) {
    return new RunTimeline(
        runs.getOrDefault(runId, Map.of()).entrySet().stream()
            .map(
                lane ->
                    new RunTimeline.Lane(
                        lane.getValue().computer(), lane.getKey(), lane.getValue().slices()))
            .toList());
  }
}
