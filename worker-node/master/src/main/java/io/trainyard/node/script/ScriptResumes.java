package io.trainyard.node.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.script.Secrets;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.search.RunIds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives scripts that have ended a further attempt. Blocking; thread-safe.
 *
 * @param isOnline whether the worker with this id answers
 */
public record ScriptResumes(Journal journal, ScriptTracker tracker, Predicate<String> isOnline) {
  private static final int MAX_KEYS = 20;

  /** What the caller wants to run. */
  private record Wanted(ScriptSpec script, int addedArguments, @Nullable Integer fromAttempt) {}

  /** Ranks that have lost a worker after they have run for this time. */
  private record Loss(String worker, Duration running) {}

  /** Queues a script again. */
  void queue(Run run, ResumeRequest request, @Nullable String person, @Nullable String key) {
    resume(run, person, key, now -> withArguments(now, request));
  }

  /** Continues the run of a script that its user starts again. */
  void track(Run run, ScriptSpec script, @Nullable String person, @Nullable String key) {
    resume(
        run,
        person,
        key,
        now -> {
          if (!now.isTracked() || script.job() != null) {
            throw refusal(now, "A queued script goes on with `trainyard resume %s`.");
          }
          return new Wanted(
              script.withProject(now.spec().asScript().orElseThrow().project()).masked(), 0, null);
        });
  }

  /** Queues a script again whose ranks have lost a worker. Its run does not end in between. */
  void restart(Run run, RankOptions ranks, String lostWorker, Instant now) {
    ScriptSpec script = run.spec().asScript().orElseThrow();
    int added = Objects.requireNonNull(run.script()).addedArguments().size();
    Wanted wanted = new Wanted(script.withJob(run.job().orElseThrow().with(ranks)), added, null);
    Instant started = Objects.requireNonNull(run.lastAttempt().orElseThrow().startedAt());
    ScriptInbox inbox = tracker.inbox(run);
    synchronized (inbox) {
      Loss loss = new Loss(lostWorker, Duration.between(started, now));
      tracker.append(event(run, wanted, inbox.reached(run), RunIds.random(), loss));
      inbox.restart();
    }
  }

  /** A resumed run that waits in the queue still has the number of its earlier attempt. */
  static boolean mayReport(Run run, @Nullable Integer attempt) {
    Resumption resumed = run.resumed();
    return attempt == null
        ? resumed == null
        : attempt == run.attemptNumber() && (resumed == null || attempt > resumed.afterAttempt());
  }

  private Wanted withArguments(Run run, ResumeRequest request) {
    if (run.isTracked()) {
      throw refusal(
          run,
          "The cluster does not have the folder of this script. Start it there again with `trainyard run --resume %s -- COMMAND`, or pass resume to trainyard.init.");
    } else if (isOnline.test(run.lastAttempt().orElseThrow().worker())
        && tracker.expectsFiles(run)) {
      throw filesArriving(run);
    }
    ScriptSpec script = run.spec().asScript().orElseThrow();
    Resumption earlier = run.resumed();
    int added = earlier == null ? 0 : earlier.addedArguments();
    List<String> arguments = request.arguments();
    if (arguments == null) {
      return new Wanted(script, added, request.fromAttempt());
    }
    // A dialog shows the earlier arguments masked, and may send them back like that.
    List<String> shown = script.masked().command();
    int submitted = script.command().size() - added;
    boolean masked = arguments.stream().anyMatch(word -> word.contains(Secrets.MASK));
    Stream<String> first = (masked ? shown : script.command()).stream().limit(submitted);
    List<String> words = Stream.concat(first, arguments.stream()).toList();
    return new Wanted(
        masked ? script.edited(words) : script.withCommand(words),
        arguments.size(),
        request.fromAttempt());
  }

  private void resume(
      Run known, @Nullable String person, @Nullable String key, Function<Run, Wanted> wanted) {
    String hash = key == null ? RunIds.random() : RunIds.ofKey(key);
    ScriptInbox inbox = tracker.inbox(known);
    // No report of the earlier attempt may come between reading its state and the event.
    synchronized (inbox) {
      Run run =
          journal.registry().find(known.id()).orElseThrow(() -> RunErrors.notFound(known.id()));
      if (run.submission().origin() != null) {
        throw refusal(run, "Run %s was imported, so it cannot be resumed here.");
      } else if (!Objects.equals(run.spec().submittedBy(), person)) {
        // Another person would get its data, and lend it their permission.
        throw refusal(run, "Only " + run.person() + " can resume run %s.");
      } else if (!isRepeated(run, hash)) {
        requireEnded(run);
        tracker.append(event(run, wanted.apply(run), inbox.reached(run), hash, null));
        inbox.restart();
      }
    }
  }

  private static List<String> keys(Run run) {
    Resumption resumed = run.resumed();
    return resumed == null ? List.of() : resumed.keys();
  }

  private static boolean isRepeated(Run run, String hash) {
    List<String> keys = keys(run);
    if (keys.contains(hash) && !keys.getLast().equals(hash)) {
      throw RunErrors.of(
          ErrorCode.IDEMPOTENCY_CONFLICT, "The run has been resumed again since.", run.id());
    }
    return keys.contains(hash);
  }

  private void requireEnded(Run run) {
    Trial trial = run.submission().trial();
    if (trial != null && journal.registry().searches().activeIds().contains(trial.searchId())) {
      throw refusal(run, "Run %s is a trial. It can be resumed when its search has ended.");
    } else if (run.phase() instanceof RunPhase.Owned owned
        && owned.intent() == RunPhase.Intent.CANCEL) {
      throw filesArriving(run);
    } else if (!run.hasEnded()) {
      throw refusal(
              run, "Run %s has not ended. If its computer is lost, cancel it, then resume it.")
          .withReason(ReasonCode.RUN_NOT_ENDED);
    } else if (run.attempts().stream().allMatch(attempt -> attempt.started() == null)) {
      throw refusal(run, "Run %s has never started, so there is nothing to resume. Retry it.");
    }
  }

  private static ScriptEvent.ScriptResumed event(
      Run run, Wanted wanted, ScriptInbox.Reached reached, String hash, @Nullable Loss loss) {
    ScriptView script = Objects.requireNonNull(run.script());
    int last = run.attemptNumber();
    Resumption.Earlier now =
        new Resumption.Earlier(last, script.files(), steps(reached.series()), setAside(run));
    Integer from = wanted.fromAttempt();
    Resumption.Earlier start = from == null || from == last ? now : script.earlier(from);
    List<String> keys = new ArrayList<>(keys(run));
    keys.add(hash);
    Duration stillRunning = loss == null ? Duration.ZERO : loss.running();
    var resumption =
        new Resumption(
            last,
            wanted.addedArguments(),
            reached.sequence(),
            start.steps(),
            run.attempts().stream().mapToLong(Attempt::tookMillis).sum() + stillRunning.toMillis(),
            Resumption.kept(script.earlier(), now, from),
            keys.subList(Math.max(0, keys.size() - MAX_KEYS), keys.size()),
            loss == null ? null : loss.worker());
    RunSpec spec = run.spec();
    return new ScriptEvent.ScriptResumed(
        run.id(),
        new ScriptRunSpec(wanted.script(), spec.name(), spec.tags(), spec.submittedBy()),
        // The user's folder may have changed since, and sends its own changes.
        start.files().stream()
            .filter(file -> !(run.isTracked() && file.name().equals(ScriptFile.CHANGES)))
            .toList(),
        resumption,
        Stream.concat(
                start.setAside().stream(), IntStream.rangeClosed(start.attempt() + 1, last).boxed())
            .toList());
  }

  private static List<Integer> setAside(Run run) {
    return run.attempts().stream().filter(Attempt::isSetAside).map(Attempt::number).toList();
  }

  /** Loads are logged at the highest step of any metric, so they count for neither. */
  private static Resumption.Steps steps(SeriesSample series) {
    return new Resumption.Steps(
        series.highestStep(
            name -> LossNames.isAutomatic(name) && !name.matches("auto/(gpu|rank).*")),
        series.highestStep(name -> !LossNames.isAutomatic(name)));
  }

  /** The warning for a resumed script that has not loaded its checkpoint. */
  static String startedOver(Run run, String metric) {
    List<Resumption.Earlier> earlier =
        Objects.requireNonNull(run.script()).earlier().stream()
            .filter(it -> !setAside(run).contains(it.attempt()))
            .toList();
    String remedy =
        run.isTracked() || earlier.isEmpty()
            ? "The earlier points stay stored: choose their attempt on the run's page, or call metrics(attempt=N) in Python."
            : "If that is a mistake, cancel it. `trainyard resume %s --from-attempt %d` goes back."
                .formatted(run.id(), earlier.getLast().attempt());
    return "The resumed script logs \"%s\" from the beginning, which replaces the earlier curve. %s"
        .formatted(metric, remedy);
  }

  static TrainyardException filesArriving(Run run) {
    return refusal(run, "The files of run %s are still arriving. Try again in a moment.")
        .withReason(ReasonCode.SCRIPT_FILES_ARRIVING);
  }

  private static TrainyardException refusal(Run run, String sentence) {
    return RunErrors.of(ErrorCode.ILLEGAL_TRANSITION, sentence.replace("%s", run.id()), run.id());
  }
}
