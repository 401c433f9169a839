package io.trainyard.node.script;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptProbe;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.node.master.RunRequestAppender;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.search.TrialMeasures;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the scripts that report to this master. Their silence is counted from its start, so an
 * outage of the cluster fails none. Thread-safe.
 */
public final class ScriptTracker {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptTracker.class);

  private final Map<String, ScriptInbox> inboxes = new ConcurrentHashMap<>();
  private final Journal journal;
  private final ScriptTelemetry telemetry;
  private final Clock clock;
  private final Instant startedAt;

  public ScriptTracker(Journal journal, ScriptTelemetry telemetry, Clock clock) {
    this.journal = journal;
    this.telemetry = telemetry;
    this.clock = clock;
    this.startedAt = clock.instant();
  }

  ScriptInbox inbox(Run run) {
    return inboxes.computeIfAbsent(
        run.id(),
        id -> new ScriptInbox(telemetry, this::append, new TrialMeasures(journal), clock));
  }

  void append(ScriptEvent event) {
    var _ = new RunRequestAppender(journal).append(event);
  }

  /** Returns a script's run with its latest values, and any other run as it is. Never blocks. */
  public Run withProgress(Run run) {
    ScriptView script = run.script();
    ScriptInbox inbox = inboxes.get(run.id());
    return script == null || inbox == null
        ? run
        : inbox.summary().map(script::with).map(run::with).orElse(run);
  }

  /** Returns empty unless the run is a script that is silent. Never blocks. */
  public Optional<StateExplanation> lostContact(Run run) {
    return run.phase() instanceof RunPhase.Tracked
            && inbox(run).silence().compareTo(ScriptLimits.NO_CONTACT) >= 0
        ? Optional.of(
            StateExplanation.of(
                ReasonCode.SCRIPT_NO_CONTACT, ScriptLimits.FAILURE_WITHOUT_CONTACT.toHours()))
        : Optional.empty();
  }

  /**
   * Returns whether the worker of a queued script that has ended without its word may still send
   * files. After a restart of the cluster, it sends what it could not before.
   */
  boolean expectsFiles(Run run) {
    ScriptInbox inbox = inbox(run);
    Instant since = run.since().isAfter(startedAt) ? run.since() : startedAt;
    boolean reports =
        inbox.summary().isPresent() && inbox.silence().compareTo(ScriptLimits.HEARTBEAT) < 0;
    return Objects.requireNonNull(run.script()).exitCode() == null
        && !inbox.hasEnd()
        && (reports || clock.instant().isBefore(since.plus(ScriptLimits.NO_CONTACT)));
  }

  /** Fails the scripts that have been silent for too long, and forgets ended ones. Blocking. */
  public void check() {
    RunRegistry registry = journal.registry();
    inboxes.keySet().removeIf(id -> registry.find(id).isEmpty());
    for (Run run : registry.runs().values()) {
      try {
        if (run.phase() instanceof RunPhase.Tracked || inboxes.containsKey(run.id())) {
          check(run, inbox(run));
        }
      } catch (RuntimeException e) {
        LOG.atWarn()
            .addKeyValue("runId", run.id())
            .log("A script will be checked again later: {}", e.toString());
      }
    }
  }

  private void check(Run run, ScriptInbox inbox) {
    if (run.hasEnded() && inbox.silence().compareTo(ScriptLimits.NO_CONTACT) >= 0) {
      inbox.conclude(run);
      inboxes.remove(run.id());
    } else if (run.phase() instanceof RunPhase.Tracked
        && inbox.silence().compareTo(ScriptLimits.FAILURE_WITHOUT_CONTACT) >= 0
        && !inbox.reportsElsewhere(run)) {
      append(
          new ScriptEvent.ScriptEnded(
              run.id(),
              new ScriptEnd(RunState.FAILED, null, null),
              CodedReason.of(
                  ReasonCode.SCRIPT_SILENT, ScriptLimits.FAILURE_WITHOUT_CONTACT.toHours())));
    }
  }

  /** The layers that the script has sent last, with all samples and the current findings. */
  public RunNetwork network(Run run, List<Metric.Iteration> reports) {
    Optional<ScriptProbe> described =
        reports.stream()
            .map(Metric.Iteration::script)
            .filter(Objects::nonNull)
            .map(ScriptData::probe)
            .filter(probe -> probe != null && probe.layers() != null)
            .reduce((earlier, later) -> later);
    return new RunNetwork(
        run.id(),
        described.map(ScriptProbe::inputShape).orElse(List.of()),
        described.map(ScriptProbe::layers).orElse(List.of()),
        reports.stream().map(Metric.Iteration::network).filter(Objects::nonNull).toList(),
        Objects.requireNonNull(withProgress(run).script()).summary().findings());
  }

  /** Returns the curves of a script, including all that it has reported so far. */
  public RunSeries series(Run run, int max) {
    Map<String, String> config = Objects.requireNonNull(run.script()).config();
    telemetry.awaitHistory(run.id());
    SeriesSample sample = telemetry.series(run.id());
    return LossNames.of(sample.names(), config).series(sample.sequence(), sample.curves(max));
  }
}
