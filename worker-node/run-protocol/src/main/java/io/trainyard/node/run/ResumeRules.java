package io.trainyard.node.run;

import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.node.run.JournalReducer.Transition;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.pcollections.TreePVector;

/** R17: a script that has ended gets a further attempt. */
public final class ResumeRules {
  private ResumeRules() {}

  static Transition apply(
      RunEventContext context, ScriptView script, ScriptEvent.ScriptResumed event) {
    Run run = context.run();
    if (!run.hasEnded()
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
        ? context.counted(ScriptRules.tracked(next, spec, context.appendedAt()))
        : context.queued(next, PlainRunReasons.QUEUED);
  }

  /** Creates the run for a worker that reads the journal from a point after its submission. */
  static Transition applyToUnknown(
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
    return apply(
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
