package io.trainyard.node.master;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptFailed;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.ClaimExpired;
import io.trainyard.contract.journal.JournalEvent.Declined;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The metrics of a master since its start. Safe for use by any thread. */
public final class MasterMeters implements Journal.Listener {
  /** Tag values for reasons that are sentences. */
  private static final Map<String, String> TAGS_BY_SENTENCE =
      Map.of(
          EndReasons.PROCESS_ENDED, "process_ended",
          EndReasons.WORKER_RESTARTED, "restarted",
          EndReasons.CLUSTER_RESTARTED, "yard_restarted",
          EndReasons.NO_HEARTBEATS, "unheard");

  /** Reasons that become tag values. All others count as "other", to limit the tags. */
  private static final Set<String> TAGGED_CODES =
      Set.of(
          EndReasons.CANCEL,
          EndReasons.CANCEL_TIMEOUT,
          EndReasons.PAUSE,
          EndReasons.PAUSE_TIMEOUT,
          EndReasons.SHUTDOWN,
          EndReasons.OUTAGE,
          EndReasons.STALLED,
          EndReasons.OUT_OF_MEMORY,
          EndReasons.INTERNAL);

  private static final String OTHER = "other";

  private static final Set<Attempt.Outcome> END_OUTCOMES =
      EnumSet.complementOf(EnumSet.of(Attempt.Outcome.OPEN, Attempt.Outcome.OWNED));

  private final MeterRegistry meters;

  /** {@code lag} is the number of journal records that this node has not applied yet. */
  public MasterMeters(MeterRegistry meters, Journal journal, LongSupplier lag, MasterCore core) {
    this.meters = meters;
    Gauge.builder(MetricNames.RUNS_QUEUED, journal, j -> j.registry().queued().size())
        .register(meters);
    Gauge.builder(MetricNames.RUNS_HANDED, journal, j -> j.registry().dispatched().size())
        .register(meters);
    Gauge.builder(MetricNames.JOURNAL_LAG, lag::getAsLong).register(meters);
    Gauge.builder(MetricNames.WORKERS, core, c -> c.workers().countUp()).register(meters);
    FunctionCounter.builder(MetricNames.PROBE_GAPS, core, MasterCore::probeGaps).register(meters);
    END_OUTCOMES.forEach(this::attemptCounter);
    Stream.of(
            TAGS_BY_SENTENCE.values().stream(),
            TAGGED_CODES.stream().map(MasterMeters::lower),
            Stream.of(OTHER))
        .flatMap(reasons -> reasons)
        .forEach(this::lossCounter);
  }

  /** Registers each counter at 0. Otherwise Prometheus would miss its first increase. */
  private Counter attemptCounter(Attempt.Outcome outcome) {
    return meters.counter(MetricNames.ATTEMPTS, MetricNames.OUTCOME, lower(outcome.name()));
  }

  private Counter lossCounter(String reason) {
    return meters.counter(MetricNames.LOSSES, MetricNames.REASON, reason);
  }

  @Override
  public void applied(JournalEntry entry, EventDecision decision, RunRegistry registry) {
    if (!decision.counted() || !(entry.event() instanceof RunEvent event) || !endsAttempt(event)) {
      return;
    }
    registry
        .find(event.runId())
        .filter(run -> !run.isTracked())
        .flatMap(Run::lastAttempt)
        .map(Attempt::outcome)
        .ifPresent(outcome -> attemptCounter(outcome).increment());
    lossReason(event).ifPresent(why -> lossCounter(why).increment());
  }

  private static boolean endsAttempt(JournalEvent event) {
    return event instanceof Declined
        || event instanceof ClaimExpired
        || event instanceof Succeeded
        || event instanceof Failed
        || event instanceof ScriptEvent.ScriptEnded
        || lossReason(event).isPresent();
  }

  private static Optional<String> lossReason(JournalEvent event) {
    if (event instanceof AttemptLost lost) {
      return Optional.of(tagOf(lost.why()));
    }
    if (event instanceof HandedOver handed) {
      return Optional.of(tagOf(handed.why()));
    }
    return event instanceof AttemptFailed failed
        ? Optional.of(tagOf(failed.error().code()))
        : Optional.empty();
  }

  private static String tagOf(String why) {
    return TAGGED_CODES.contains(why) ? lower(why) : TAGS_BY_SENTENCE.getOrDefault(why, OTHER);
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
