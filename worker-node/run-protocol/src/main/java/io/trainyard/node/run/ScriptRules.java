package io.trainyard.node.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.script.Secrets;
import io.trainyard.node.run.JournalReducer.Transition;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePVector;

/** R14 to R17: the events of scripts. */
public final class ScriptRules {
  static final String FAILED = "SCRIPT_FAILED";

  private ScriptRules() {}

  /** A script that its user has started needs no worker. Its attempt holds its telemetry. */
  static Run tracked(Run submitted, ScriptSpec script, Instant at) {
    Attempt attempt =
        Attempt.open(submitted.attemptNumber() + 1, computerOf(script), at)
            .claimed(new Owner(computerOf(script), 0));
    return submitted
        .with(submitted.attempts().plus(attempt))
        .enterPhase(new RunPhase.Tracked(), at, running(script).sentence());
  }

  static CodedReason running(ScriptSpec script) {
    return CodedReason.of(ReasonCode.SCRIPT_RUNNING, computerOf(script));
  }

  private static String computerOf(ScriptSpec script) {
    return Objects.requireNonNullElse(script.computer(), "another computer");
  }

  static Transition apply(RunEventContext context, ScriptEvent event) {
    ScriptView script = context.run().script();
    if (script == null) {
      return context.rejected("it is not the run of a script");
    } else if (event instanceof ScriptEvent.ScriptStarted started) {
      return start(context, started);
    } else if (event instanceof ScriptEvent.ScriptUpdated updated) {
      return update(context, script, updated);
    } else if (event instanceof ScriptEvent.ScriptResumed resumed) {
      return resume(context, script, resumed);
    } else if (event instanceof ScriptEvent.ScriptFilesRemoved removed) {
      List<ScriptFile> rest =
          script.files().stream().filter(file -> !removed.names().contains(file.name())).toList();
      return context.counted(context.run().with(script.withFiles(rest)));
    }
    return end(context, script, (ScriptEvent.ScriptEnded) event);
  }

  private static Transition start(RunEventContext context, ScriptEvent.ScriptStarted event) {
    if (!context.run().isTracked()
        || context.run().hasEnded()
        || context.lastAttempt().started() != null) {
      return context.ignored("it has started already");
    }
    Attempt attempt = context.lastAttempt();
    var started =
        new JournalEvent.Started(
            event.runId(),
            attempt.number(),
            Objects.requireNonNull(attempt.owner()),
            0,
            event.metrics(),
            event.logs());
    return context.counted(
        context.run().withLastAttempt(attempt.started(started, context.appendedAt())));
  }

  private static Transition update(
      RunEventContext context, ScriptView script, ScriptEvent.ScriptUpdated event) {
    Map<String, String> config = new HashMap<>(script.config());
    // Older versions recognised fewer secrets.
    config.putAll(Secrets.masked(Objects.requireNonNullElse(event.config(), Map.of())));
    Map<String, ScriptFile> files = new TreeMap<>();
    Stream.concat(script.files().stream(), Stream.ofNullable(event.file()))
        .forEach(file -> files.put(file.name(), file));
    if (files.size() > ScriptLimits.MAX_FILES) {
      return context.rejected("a run can keep at most " + ScriptLimits.MAX_FILES + " files");
    }
    ScriptSummary summary = Objects.requireNonNullElse(event.summary(), script.summary());
    return context.counted(
        context
            .run()
            .with(
                new ScriptView(
                    script.spec(),
                    config,
                    summary,
                    List.copyOf(files.values()),
                    script.exitCode(),
                    event.unsent() == null ? script.unsent() : event.unsent(),
                    script.resumed())));
  }

  /** The attempt gets no last iteration, so that points count whenever they arrive. */
  private static Transition end(
      RunEventContext context, ScriptView script, ScriptEvent.ScriptEnded event) {
    RunPhase phase = context.run().phase();
    if (phase.state() != RunState.RUNNING) {
      return context.run().hasEnded()
          ? context.ignored("the run has ended")
          : context.rejected("it has not started");
    }
    ScriptEnd end = event.end();
    boolean requested =
        phase instanceof RunPhase.Owned owned && owned.intent() == RunPhase.Intent.CANCEL;
    StateExplanation asked = phase instanceof RunPhase.Owned owned ? owned.why() : null;
    RunState state = requested && end.state() == RunState.FAILED ? RunState.CANCELLED : end.state();
    Run closed =
        context
            .withClosedAttempt(Attempt.Outcome.valueOf(state.name()), end.reason(), null)
            .with(
                new ScriptView(
                    script.spec(),
                    script.config(),
                    script.summary(),
                    script.files(),
                    end.exitCode(),
                    script.unsent(),
                    script.resumed()));
    if (state == RunState.SUCCEEDED) {
      return context.ended(closed, new RunPhase.Completed(), PlainRunReasons.SUCCEEDED);
    } else if (state == RunState.CANCELLED) {
      return context.cancelled(closed, requested ? asked : cancellation(end.reason()));
    }
    RunError error = failure(event);
    return context.ended(closed, new RunPhase.Failed(error), error.message());
  }

  private static StateExplanation cancellation(@Nullable String reason) {
    return reason == null
        ? StateExplanation.of(ReasonCode.SCRIPT_INTERRUPTED)
        : new StateExplanation(reason, null);
  }

  private static RunError failure(ScriptEvent.ScriptEnded event) {
    String given = event.end().reason();
    CodedReason coded = event.reason();
    if (coded == null && given != null) {
      return RunError.of(FAILED, given);
    }
    int exitCode = Objects.requireNonNullElse(event.end().exitCode(), 1);
    return failure(
        coded != null
            ? coded
            : CodedReason.of(ReasonCode.SCRIPT_EXIT_CODE, Integer.toString(exitCode)));
  }

  static RunError failure(CodedReason reason) {
    return new RunError(FAILED, reason.sentence(), null, reason);
  }

  /** R17: a script that has ended, or whose ranks have lost a worker, gets a further attempt. */
  private static Transition resume(
      RunEventContext context, ScriptView script, ScriptEvent.ScriptResumed event) {
    boolean restarts =
        context.run().hasRunningRanks()
            && context.run().phase() instanceof RunPhase.Owned owned
            && owned.intent() == RunPhase.Intent.RUN;
    Run run =
        restarts
            ? context.withClosedAttempt(Attempt.Outcome.LOST, "a worker was lost", null)
            : context.run();
    if (!(run.hasEnded() || restarts)
        || run.submission().origin() != null
        || run.attemptNumber() != event.resumption().afterAttempt()) {
      return context.rejected("it was imported, or has been resumed already");
    }
    List<Attempt> attempts =
        run.attempts().stream()
            .map(attempt -> attempt.ofScript(event.setAside().contains(attempt.number())))
            .toList();
    ScriptSpec spec = event.spec().script();
    Run next =
        run.with(event.spec())
            .with(TreePVector.from(attempts))
            .withFailedAttempts(0)
            .with(
                new ScriptView(
                    spec.masked(),
                    script.config(),
                    script.summary(),
                    event.files(),
                    null,
                    script.unsent(),
                    event.resumption()));
    return spec.job() == null
        ? context.counted(tracked(next, spec, context.appendedAt()))
        : context.queued(next, PlainRunReasons.QUEUED);
  }

  /** Creates the run for a worker that reads the journal from a point after its submission. */
  static Transition resumeUnknown(
      RunRegistry registry, JournalEntry entry, ScriptEvent.ScriptResumed event) {
    Instant at = entry.appendedAt();
    var submission =
        new Submission(
            event.runId(), entry.offset(), at, event.spec(), "", null, null, null, null, null);
    List<Attempt> closed =
        IntStream.rangeClosed(1, event.resumption().afterAttempt())
            .mapToObj(n -> Attempt.open(n, "", at).closed(Attempt.Outcome.LOST, null, at, null))
            .toList();
    Run ended =
        Run.submitted(submission, 0, new RunStatus(new RunPhase.Completed(), at, ""))
            .with(TreePVector.from(closed));
    return resume(
        new RunEventContext(registry, ended, entry), ScriptView.of(event.spec().script()), event);
  }

  /** Whether this node knows the run only from its resume on. */
  public static boolean isKnownInPart(Run run) {
    return run.resumed() != null && run.submission().requestHash().isEmpty();
  }

  /**
   * The ids of a command's further trainings follow from this name, so that those of a resumed
   * script are new runs.
   */
  public static String commandOf(Run run, int attempt) {
    boolean resumed =
        run.attempts().stream().anyMatch(it -> it.number() < attempt && it.started() != null);
    return resumed ? run.id() + "." + attempt : run.id();
  }
}
