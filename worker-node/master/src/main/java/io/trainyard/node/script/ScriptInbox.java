package io.trainyard.node.script;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.run.Run;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the batches of one script, so that each counts once. Blocking; thread-safe. */
final class ScriptInbox {
  private static final Duration DIAGNOSIS_INTERVAL = Duration.ofSeconds(2);

  /** A sender that was cut off may catch up with this many seconds' worth of values at once. */
  private static final int BURST_SECONDS = 10;

  private final ScriptTelemetry telemetry;
  private final Consumer<ScriptEvent> journal;
  private final Clock clock;
  private @Nullable ScriptProgress progress;
  private Instant nextDiagnosis = Instant.MIN;

  /** The values so far would have arrived by then at the highest rate. */
  private Instant paidUntil = Instant.MIN;

  private volatile Instant contact;
  private volatile @Nullable ScriptSummary summary;

  ScriptInbox(ScriptTelemetry telemetry, Consumer<ScriptEvent> journal, Clock clock) {
    this.telemetry = telemetry;
    this.journal = journal;
    this.clock = clock;
    this.contact = clock.instant();
  }

  Duration silence() {
    return Duration.between(contact, clock.instant());
  }

  /** Returns empty before the first report to this master. Never blocks. */
  Optional<ScriptSummary> summary() {
    return Optional.ofNullable(summary);
  }

  synchronized ScriptReceipt receive(Run run, List<ScriptBatch> batches) {
    contact = clock.instant();
    if (progress != null
        && !batches.isEmpty()
        && batches.get(0).sequence() > progress.series().sequence() + 1) {
      // Another master has received the batches in between.
      progress = null;
    }
    ScriptProgress known = progress(run);
    BatchFilter filter =
        new BatchFilter(known.series().names(), Objects.requireNonNull(run.script()).config());
    // If storing fails, only the log knows which of the batches count.
    progress = null;
    store(run, batches, known, filter);
    progress = known;
    summary = known.summary();
    return new ScriptReceipt(
        known.series().sequence(), run.state(), filter.notices(), known.findings());
  }

  private void store(Run run, List<ScriptBatch> batches, ScriptProgress known, BatchFilter filter) {
    List<LogLine> lines = new ArrayList<>();
    List<Metric.Iteration> metrics = new ArrayList<>();
    Map<String, String> config = new TreeMap<>();
    for (ScriptBatch batch : batches) {
      if (batch.sequence() <= known.series().sequence()) {
        continue;
      }
      if (!isWithinRate(batch)) {
        filter.notice(
            "The script logs more than %,d values a second, so its charts fall behind."
                .formatted(ScriptLimits.MAX_VALUES_PER_SECOND));
        break;
      }
      config.putAll(filter.changedConfig(batch));
      addLines(run, batch.output(), lines);
      metrics.add(known.add(run, batch, filter.points(batch), isDiagnosisDue(), clock.instant()));
    }
    if (!config.isEmpty()) {
      journal.accept(new ScriptEvent.ScriptUpdated(run.id(), config, null, null, null));
    }
    telemetry.append(lines, metrics);
  }

  private boolean isWithinRate(ScriptBatch batch) {
    Instant now = clock.instant();
    if (paidUntil.isAfter(now.plusSeconds(BURST_SECONDS))) {
      return false;
    }
    long values = batch.points().stream().mapToLong(point -> point.values().size()).sum();
    paidUntil =
        (paidUntil.isAfter(now) ? paidUntil : now)
            .plus(Duration.ofSeconds(values).dividedBy(ScriptLimits.MAX_VALUES_PER_SECOND));
    return true;
  }

  private boolean isDiagnosisDue() {
    boolean due = !clock.instant().isBefore(nextDiagnosis);
    nextDiagnosis = due ? clock.instant().plus(DIAGNOSIS_INTERVAL) : nextDiagnosis;
    return due;
  }

  /** Everything in a line follows from its batch, so that the history keeps a repeated one once. */
  private static void addLines(Run run, @Nullable ScriptOutput output, List<LogLine> lines) {
    for (int i = 0; output != null && i < output.lines().size(); i++) {
      lines.add(
          new LogLine(
              run.lastAttempt().orElseThrow().worker(),
              run.id(),
              run.attemptNumber(),
              output.first() + i,
              "INFO",
              output.isError(i) ? ScriptOutput.ERROR_LOGGER : "script",
              ScriptLimits.shortened(output.lines().get(i), ScriptLimits.MAX_LINE_LENGTH),
              Instant.ofEpochMilli(output.at())));
    }
  }

  /** Writes the last values and the findings into the journal, unless it has them. */
  synchronized void conclude(Run run) {
    ScriptProgress known = progress(run);
    var _ = known.diagnose(true);
    ScriptSummary last = known.summary();
    summary = last;
    if (!Json.text(last).equals(Json.text(Objects.requireNonNull(run.script()).summary()))) {
      journal.accept(new ScriptEvent.ScriptUpdated(run.id(), null, null, last, null));
    }
  }

  /** Returns whether another master has received batches since this one has last looked. */
  synchronized boolean reportsElsewhere(Run run) {
    boolean loaded = progress != null;
    long before = progress(run).series().sequence();
    progress = null;
    boolean newer = loaded && progress(run).series().sequence() > before;
    contact = newer ? clock.instant() : contact;
    return newer;
  }

  private ScriptProgress progress(Run run) {
    if (progress == null) {
      telemetry.awaitHistory(run.id());
      progress = new ScriptProgress(telemetry.series(run.id()), telemetry.reports(run.id()));
    }
    progress.configure(run);
    return progress;
  }
}
