package io.trainyard.node.script.ranks;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.run.Run;
import io.trainyard.node.service.RankHub;
import io.trainyard.system.script.ExitReason;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * The workers of one attempt of a script with ranks: who is ready, who has ended, and how the run
 * ends. It exists only in the master's memory, like the pieces at its hub. Thread-safe.
 */
public final class RankGroup {
  private static final Duration TIME_TO_JOIN = Duration.ofMinutes(30);
  private static final String SILENT = "Its worker has not answered for a minute.";
  private static final String NEVER_JOINED =
      "The script has not called torch.distributed.init_process_group, so each rank has worked by itself. Leave out --workers, or use DistributedDataParallel.";

  /**
   * How the attempt has ended.
   *
   * @param lostWorker null unless a worker or the master is to blame, and not the script
   */
  public record Outcome(ScriptEnd end, @Nullable String lostWorker) {}

  private static final class Worker {
    final String ticket = UUID.randomUUID().toString();
    Instant contact;
    @Nullable RankReport ready;
    boolean exited;
    boolean ended;
    long batch;

    Worker(Instant now) {
      contact = now;
    }
  }

  private final Set<Outcome> failures = new LinkedHashSet<>();
  private final Map<String, Double> loads = new TreeMap<>();
  private final int attempt;
  private final RankOptions ranks;
  private final List<RankPlace> places;
  private final List<Worker> workers;
  private final Hub hub;
  private final RankPace pace;
  private final RankWaits waits;
  private final RankOutput output;
  private final Clock clock;
  private @Nullable Instant startedAt;
  private @Nullable String direct;

  public RankGroup(Run run, Clock clock) {
    this.attempt = run.attemptNumber();
    this.ranks = run.ranks().orElseThrow();
    this.places = run.lastAttempt().orElseThrow().places();
    this.workers = places.stream().map(_ -> new Worker(clock.instant())).toList();
    this.hub = new Hub(ranks.worldSize(), clock);
    this.pace = new RankPace(run.job().orElseThrow(), places);
    this.waits = new RankWaits(hub, this::name, clock);
    this.output = new RankOutput(run.id(), attempt);
    this.clock = clock;
  }

  public int attempt() {
    return attempt;
  }

  public RankOutput output() {
    return output;
  }

  /** The ranks start together, once the last worker has fetched its files and packages. */
  public synchronized RankReport.Answer ready(int place, RankReport report) {
    heard(place).ready = report;
    if (startedAt == null && workers.stream().allMatch(it -> it.ready != null)) {
      startedAt = clock.instant();
      List<RankReport> all = workers.stream().map(it -> Objects.requireNonNull(it.ready)).toList();
      direct = all.stream().allMatch(it -> it.direct() != null) ? all.getFirst().direct() : null;
    }
    return new RankReport.Answer(startedAt == null ? null : workers.get(place).ticket, direct);
  }

  /** Never blocks. */
  public Optional<RankHub> hubOf(String ticket, int rank) {
    boolean valid =
        rank < ranks.worldSize()
            && MessageDigest.isEqual(
                workers.get(rank / ranks.processes()).ticket.getBytes(StandardCharsets.UTF_8),
                ticket.getBytes(StandardCharsets.UTF_8));
    return valid ? Optional.of(hub) : Optional.empty();
  }

  /** Notes the loads, and returns the new lines of a further worker. */
  public synchronized List<LogLine> receive(int place, List<ScriptBatch> batches) {
    long known = heard(place).batch;
    int rank = ranks.firstRank(place);
    List<LogLine> lines = new ArrayList<>();
    for (ScriptBatch batch : batches.stream().filter(it -> it.sequence() > known).toList()) {
      Metric.WorkerLoad load = batch.load();
      if (load != null) {
        loads.put(RankMetrics.processors(rank), load.processors());
        loads.put(RankMetrics.memory(rank), load.memoryBytes() / 1e6);
      }
      ScriptOutput printed = batch.output();
      if (printed != null && place == 0) {
        output.noteFirstWorker(printed);
      } else if (printed != null) {
        // The log is sorted by time, and the clocks of the computers can differ.
        lines.addAll(output.of(places.get(place).worker(), rank, printed, clock.instant()));
      }
    }
    return lines;
  }

  /** Returns the number of the worker's last batch, once the log has the lines of these. */
  public synchronized long confirm(int place, List<ScriptBatch> batches) {
    Worker worker = workers.get(place);
    batches.forEach(batch -> worker.batch = Math.max(worker.batch, batch.sequence()));
    return worker.batch;
  }

  /** Returns what has been measured since the last call. */
  public synchronized Map<String, Double> metrics() {
    Map<String, Double> metrics = new LinkedHashMap<>(pace.metrics(hub.times()));
    metrics.putAll(loads);
    loads.clear();
    return metrics;
  }

  /** The processes of a worker have ended. Only its first word on that counts. */
  public synchronized void exited(int place, ScriptEnd end) {
    Worker worker = heard(place);
    noteHubFailure();
    if (!worker.exited) {
      worker.exited = true;
      judge(ranks.firstRank(place), end);
    }
  }

  private void judge(int first, ScriptEnd end) {
    if (end.state() == RunState.SUCCEEDED) {
      if (isAlone(first)) {
        fail(first, NEVER_JOINED, null, /* lost= */ false);
      }
    } else if (end.state() == RunState.FAILED || failures.isEmpty()) {
      String why =
          Objects.requireNonNullElse(
              end.reason(), "It has ended with exit code " + end.exitCode() + ".");
      Matcher named = ExitReason.RANK.matcher(why);
      int local = named.lookingAt() ? Integer.parseInt(named.group(1)) - first : 0;
      int rank = first + Math.clamp(local, 0, ranks.processes() - 1);
      Integer code = end.exitCode();
      boolean lost =
          Objects.equals(code, RankReport.EXIT_CODE_OF_LOSS) || why.equals(ExitReason.HOST_KILLED);
      String own = named.replaceFirst("");
      fail(rank, lost ? ExitReason.withoutCode(own) : own, lost ? null : code, lost);
    }
  }

  private boolean isAlone(int rank) {
    return startedAt != null && direct == null && ranks.worldSize() > 1 && !hub.hasJoined(rank);
  }

  /** A worker has sent all of its files. */
  public synchronized void ended(int place, ScriptEnd end) {
    exited(place, end);
    workers.get(place).ended = true;
    if (end.state() == RunState.FAILED && failures.isEmpty()) {
      // The script has succeeded, but its results could not be collected.
      fail(ranks.firstRank(place), String.valueOf(end.reason()), null, /* lost= */ false);
    }
  }

  private Worker heard(int place) {
    workers.get(place).contact = clock.instant();
    return workers.get(place);
  }

  private void fail(int rank, String why, @Nullable Integer exitCode, boolean lost) {
    String reason = "R" + name(rank).substring(1) + ": " + why;
    String worker = lost ? placeOf(rank).worker() : null;
    failures.add(new Outcome(new ScriptEnd(RunState.FAILED, reason, exitCode), worker));
  }

  private String name(int rank) {
    return "rank " + rank + " on " + placeOf(rank).computer();
  }

  private RankPlace placeOf(int rank) {
    return places.get(rank / ranks.processes());
  }

  private void noteHubFailure() {
    if (failures.isEmpty()) {
      hub.failure().ifPresent(it -> fail(it.rank(), it.sentence(), null, /* lost= */ false));
    }
  }

  public synchronized boolean hasFailed() {
    noteHubFailure();
    return !failures.isEmpty();
  }

  /** Gives up on what has taken too long. Returns the sentences that the run's log lacks. */
  public synchronized List<String> check() {
    for (int place = 0; place < workers.size(); place++) {
      int rank = ranks.firstRank(place);
      if (!hasFailed() && !workers.get(place).exited && isSilent(workers.get(place))) {
        fail(rank, SILENT, null, /* lost= */ true);
      } else if (!hasFailed() && isAlone(rank) && isOver(startedAt, TIME_TO_JOIN)) {
        fail(rank, NEVER_JOINED, null, /* lost= */ false);
      }
    }
    List<String> sentences = new ArrayList<>();
    if (!hasFailed()) {
      sentences.addAll(waits.check(rank -> workers.get(rank / ranks.processes()).exited));
      pace.verdict(hub.times()).ifPresent(sentences::add);
    }
    return sentences;
  }

  private boolean isSilent(Worker worker) {
    return isOver(worker.contact, ScriptLimits.RANK_PATIENCE);
  }

  private boolean isOver(@Nullable Instant since, Duration time) {
    return since != null && !clock.instant().isBefore(since.plus(time));
  }

  /** Whether a worker may still send something. */
  public synchronized boolean expectsMore() {
    return workers.stream().anyMatch(worker -> !worker.ended && !isSilent(worker));
  }

  /** Whether the heartbeats since the last report have shown which workers are still there. */
  public synchronized boolean isQuiet() {
    return workers.stream().allMatch(worker -> isOver(worker.contact, ScriptLimits.HEARTBEAT));
  }

  /** Returns empty while {@link #expectsMore}. */
  public synchronized Optional<Outcome> outcome() {
    if (expectsMore()) {
      return Optional.empty();
    }
    for (int place = 0; place < workers.size(); place++) {
      if (!workers.get(place).ended) {
        fail(ranks.firstRank(place), SILENT, null, /* lost= */ true);
      }
    }
    // With the script's own back end, the others can notice an error before its rank has ended.
    return failures.stream()
        .filter(it -> !ExitReason.isConsequence(String.valueOf(it.end().reason())))
        .findFirst()
        .or(() -> failures.stream().findFirst())
        .or(() -> Optional.of(new Outcome(new ScriptEnd(RunState.SUCCEEDED, null, 0), null)));
  }

  /** Ends the ranks that are still connected. */
  public void close() {
    hub.fail(0, "The run has ended.");
  }
}
