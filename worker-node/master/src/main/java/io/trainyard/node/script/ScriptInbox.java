package io.trainyard.node.script;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.script.PackedPoints;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.script.Secrets;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.run.Run;
import io.trainyard.node.search.TrialMeasures;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredMedia;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Receives the batches of one script, so that each counts once. Blocking; thread-safe. */
final class ScriptInbox {
  private static final Duration DIAGNOSIS_INTERVAL = Duration.ofSeconds(2);

  /** The further batches of a report wait at their sender, so that it is answered in time. */
  static final int MAX_VALUES_PER_REPORT = 500_000;

  /** What follows from the stored batches, and from the resume after which they were read. */
  private record Known(
      ScriptProgress progress,
      LoggedFindings findings,
      MediaFilter media,
      @Nullable Resumption resumed) {
    /** The batches of attempts that are set aside have used up their numbers, too. */
    long sequence() {
      return Math.max(progress.series().sequence(), firstSequence(resumed));
    }
  }

  private final ScriptTelemetry telemetry;
  private final Consumer<ScriptEvent> journal;
  private final TrialMeasures trials;
  private final Clock clock;
  private @Nullable Known cached;
  private Map<String, Double> measured = Map.of();
  private Instant nextDiagnosis = Instant.MIN;
  private volatile UnaryOperator<String> hiding = Secrets.hiding(List.of(), Map.of());
  private volatile Instant contact;
  private volatile boolean hasEnd;
  private volatile @Nullable ScriptSummary summary;

  ScriptInbox(
      ScriptTelemetry telemetry, Consumer<ScriptEvent> journal, TrialMeasures trials, Clock clock) {
    this.telemetry = telemetry;
    this.journal = journal;
    this.trials = trials;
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

  /**
   * Masks them in the output, which {@code trainyard.init} sends as it is. They are not stored, so
   * that client begins its run again after each outage.
   */
  void hideSecretsOf(List<String> command) {
    hiding = Secrets.hiding(command, Map.of());
  }

  /** The sender of each attempt numbers its batches from 1, but the run has one order for all. */
  private static long firstSequence(@Nullable Resumption resumed) {
    return resumed == null ? 0 : resumed.sequence();
  }

  synchronized ScriptReceipt receive(Run run, List<ScriptBatch> sent) {
    contact = clock.instant();
    long first = firstSequence(run.resumed());
    List<ScriptBatch> batches =
        sent.stream().map(batch -> batch.withSequence(first + batch.sequence())).toList();
    if (cached != null
        && !batches.isEmpty()
        && batches.getFirst().sequence() > cached.sequence() + 1) {
      // Another master has received the batches in between.
      cached = null;
    }
    Known known = known(run);
    ScriptProgress progress = known.progress();
    BatchFilter filter =
        new BatchFilter(progress.series().names(), Objects.requireNonNull(run.script()).config());
    // If storing fails, only the log knows which of the batches count.
    cached = null;
    store(run, batches, known, filter);
    cached = known;
    summary = progress.summary();
    List<String> notices = new ArrayList<>(filter.notices());
    progress
        .series()
        .erasedBy(run.attemptNumber())
        .ifPresent(name -> notices.add(ScriptResumes.startedOver(run, name)));
    return new ScriptReceipt(known.sequence() - first, run.state(), notices, progress.findings());
  }

  /** Notes that the sender has delivered everything. */
  void noteEnd() {
    hasEnd = true;
  }

  boolean hasEnd() {
    return hasEnd;
  }

  /** Returns the curves and the number of the last batch, for a resume. */
  synchronized Reached reached(Run run) {
    cached = null;
    Known known = known(run);
    return new Reached(known.progress().series(), known.sequence());
  }

  record Reached(SeriesSample series, long sequence) {}

  /** Waits for the reports of a further attempt. */
  void restart() {
    contact = clock.instant();
    hasEnd = false;
  }

  private void store(Run run, List<ScriptBatch> batches, Known known, BatchFilter filter) {
    List<LogLine> lines = new ArrayList<>();
    List<Metric.Iteration> metrics = new ArrayList<>();
    List<StoredMedia> media = new ArrayList<>();
    Map<String, String> config = new TreeMap<>();
    long values = 0;
    for (ScriptBatch batch : batches) {
      if (batch.sequence() > known.sequence() && values < MAX_VALUES_PER_REPORT) {
        List<ScriptPoint> sent = List.copyOf(batch.points());
        values += sent.stream().mapToLong(point -> Math.max(1, point.values().size())).sum();
        config.putAll(filter.changedConfig(batch));
        media.addAll(filter.media(batch, known.media()));
        addLines(run, batch.output(), lines);
        Instant now = clock.instant();
        List<ScriptPoint> kept = filter.points(withMeasured(sent, known.progress().series()));
        trials.report(run, known.progress().series(), kept, /* ended= */ false);
        // Packing takes longer than all the rest, so unchanged points keep their packed form.
        ScriptBatch stored = kept.equals(sent) ? batch : batch.withPoints(PackedPoints.of(kept));
        metrics.add(known.progress().add(run, stored, kept, isDiagnosisDue(), now));
        lines.addAll(known.findings().newLines(run, known.progress().findings(), now));
      }
    }
    if (!config.isEmpty()) {
      journal.accept(new ScriptEvent.ScriptUpdated(run.id(), config, null, null, null));
    }
    if (!media.isEmpty()) {
      telemetry.media().append(run.id(), media);
    }
    telemetry.append(lines, metrics);
  }

  /** For values that the master has measured, which must not change the step of the run. */
  synchronized void addToNextBatch(Map<String, Double> values) {
    measured = values;
  }

  private List<ScriptPoint> withMeasured(List<ScriptPoint> sent, SeriesSample series) {
    // Lists would show a load as the result of a script that has no other metric.
    if (measured.isEmpty() || series.names().isEmpty()) {
      return sent;
    }
    long step = sent.stream().mapToLong(ScriptPoint::step).reduce(series.step(), Math::max);
    ScriptPoint point = new ScriptPoint(Math.max(0, step), clock.millis(), measured);
    measured = Map.of();
    return Stream.concat(sent.stream(), Stream.of(point)).toList();
  }

  private boolean isDiagnosisDue() {
    boolean due = !clock.instant().isBefore(nextDiagnosis);
    nextDiagnosis = due ? clock.instant().plus(DIAGNOSIS_INTERVAL) : nextDiagnosis;
    return due;
  }

  /** Everything in a line follows from its batch, so that the history keeps a repeated one once. */
  private void addLines(Run run, @Nullable ScriptOutput output, List<LogLine> lines) {
    for (int i = 0; output != null && i < output.lines().size(); i++) {
      lines.add(
          new LogLine(
              run.lastAttempt().orElseThrow().worker(),
              run.id(),
              run.attemptNumber(),
              output.first() + i,
              "INFO",
              output.isError(i) ? ScriptOutput.ERROR_LOGGER : "script",
              ScriptLimits.shortened(
                  hiding.apply(output.lines().get(i)), ScriptLimits.MAX_LINE_LENGTH),
              Instant.ofEpochMilli(output.at())));
    }
  }

  /** Writes the last values and the findings into the journal, unless it has them. */
  synchronized void conclude(Run run) {
    Known known = known(run);
    trials.report(run, known.progress().series(), List.of(), /* ended= */ true);
    var _ = known.progress().diagnose(true);
    ScriptSummary last = known.progress().summary();
    cached = null;
    telemetry.append(known.findings().newLines(run, last.findings(), clock.instant()), List.of());
    cached = known;
    summary = last;
    if (!Json.text(last).equals(Json.text(Objects.requireNonNull(run.script()).summary()))) {
      journal.accept(new ScriptEvent.ScriptUpdated(run.id(), null, null, last, null));
    }
  }

  /** Returns whether another master has received batches since this one has last looked. */
  synchronized boolean reportsElsewhere(Run run) {
    boolean loaded = cached != null;
    long before = known(run).sequence();
    cached = null;
    boolean newer = loaded && known(run).sequence() > before;
    contact = newer ? clock.instant() : contact;
    return newer;
  }

  private Known known(Run run) {
    if (cached == null || !Objects.equals(cached.resumed(), run.resumed())) {
      cached = load(run);
    }
    cached.progress().configure(run);
    return cached;
  }

  private Known load(Run run) {
    telemetry.awaitHistory(run.id());
    SeriesSample series = telemetry.series(run.id());
    // The media of a batch whose metric was not stored will be sent again.
    List<MediaTable.Entry> media =
        telemetry.media().entries(run.id()).stream()
            .filter(
                entry -> entry.batch() <= Math.max(series.sequence(), firstSequence(run.resumed())))
            .toList();
    return new Known(
        new ScriptProgress(
            series,
            telemetry.reports(run.id()).stream()
                .filter(it -> it.attempt() == run.attemptNumber())
                .toList()),
        new LoggedFindings(run, telemetry),
        new MediaFilter(media),
        run.resumed());
  }
}
