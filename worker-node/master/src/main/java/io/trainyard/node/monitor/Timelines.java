package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.run.RunTimeline.Lane;
import io.trainyard.contract.run.RunTimeline.Slice;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps how the workers of each run have spent their time, from heartbeats. A run has a file, and
 * is also in memory until that file is complete. Thread-safe.
 */
final class Timelines {
  static final int MAX_UNSAVED_RUNS = 1_000;
  static final int MAX_SLICES = 300;
  private static final Logger LOG = LoggerFactory.getLogger(Timelines.class);
  private static final int MAX_WAITING_HEARTBEATS = 20_000;
  private static final String ENDING = ".jsonl";

  /** A heartbeat can be this late without any time missing. */
  private static final Duration JITTER = Duration.ofMillis(1500);

  private final Path folder;

  /** The thread that reads heartbeats must never wait for the disk. */
  private final Queue<Beat> waiting = new LinkedBlockingQueue<>(MAX_WAITING_HEARTBEATS);

  private final Map<String, OfRun> runs = new LinkedHashMap<>();
  private int removedRuns;

  private record Beat(String run, Lane lane) {}

  Timelines(Path folder) {
    this.folder = folder;
  }

  void add(Heartbeat.OfWorker heartbeat, Instant at) {
    String run =
        heartbeat.runs().isEmpty() ? heartbeat.helpedRunId() : heartbeat.runs().get(0).runId();
    Computer computer = heartbeat.computer();
    if (run != null && computer != null && computer.work() != null) {
      Computer.Work work = computer.work();
      Instant from = at.minusMillis(Math.round(work.seconds() * 1e3));
      Slice slice = new Slice(from, at, work.computing(), work.exchanging());
      Lane lane = new Lane(computer.name(), heartbeat.owner().workerId(), List.of(slice));
      if (!waiting.offer(new Beat(run, lane))) {
        LOG.debug("a timeline gets a gap, because the disk does not answer");
      }
    }
  }

  synchronized List<Lane> of(String runId) {
    takeWaiting();
    return Objects.requireNonNullElseGet(runs.get(runId), () -> new OfRun(runId)).lanes();
  }

  private void takeWaiting() {
    for (Beat beat = waiting.poll(); beat != null; beat = waiting.poll()) {
      OfRun run = runs.computeIfAbsent(beat.run(), OfRun::new);
      run.add(beat.lane());
      run.file.append(beat.lane());
      run.active = true;
    }
  }

  /** Writes what is new, and deletes the timelines of removed runs. */
  synchronized void save(Set<String> removed) {
    takeWaiting();
    runs.keySet().removeIf(removed::contains);
    runs.values().removeIf(OfRun::saveAndIsIdle);
    runs.keySet().stream()
        .limit(Math.max(0, runs.size() - MAX_UNSAVED_RUNS))
        .toList()
        .forEach(runs::remove);
    if (removed.size() != removedRuns && Files.isDirectory(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
        for (Path file : files) {
          if (removed.contains(
              String.valueOf(file.getFileName()).replaceFirst(ENDING + ".*", ""))) {
            PatientFiles.delete(file);
          }
        }
        removedRuns = removed.size();
      } catch (IOException e) {
        LOG.debug("the timelines of removed runs are deleted later", e);
      }
    }
  }

  /** The lanes of one run. Each line of its file adds slices to a lane. */
  private final class OfRun {
    private final HistoryFile<Lane> file;
    private final Map<String, Lane> byWorker = new LinkedHashMap<>();
    private boolean active;

    OfRun(String runId) {
      file =
          new HistoryFile<>(
              folder.resolve(URLEncoder.encode(runId, StandardCharsets.UTF_8) + ENDING),
              Lane.class);
      file.read().forEach(this::add);
    }

    void add(Lane more) {
      Lane known = byWorker.get(more.worker());
      List<Slice> slices = new ArrayList<>(known == null ? List.of() : known.slices());
      more.slices().forEach(slice -> append(slices, slice));
      byWorker.put(more.worker(), new Lane(more.computer(), more.worker(), slices));
    }

    List<Lane> lanes() {
      return List.copyOf(byWorker.values());
    }

    boolean saveAndIsIdle() {
      boolean idle = file.save(this::lanes) && !active;
      active = false;
      return idle;
    }
  }

  private static void append(List<Slice> slices, Slice next) {
    Instant from = next.from();
    if (!slices.isEmpty() && from.isBefore(slices.getLast().to().plus(JITTER))) {
      from = slices.getLast().to();
    }
    if (from.isBefore(next.to())) {
      slices.add(new Slice(from, next.to(), next.computing(), next.exchanging()));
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
}
