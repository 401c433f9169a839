package io.trainyard.node.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.node.config.JoinedWorkers;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.script.ranks.RankGroup;
import io.trainyard.node.service.RankHub;
import io.trainyard.node.service.Scripts;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the scripts that run as ranks, and ends or restarts their runs. Blocking; thread-safe.
 */
public final class RankGroups {
  private static final Logger LOG = LoggerFactory.getLogger(RankGroups.class);
  private static final String MIXED_SHARDS =
      " The run does not resume by itself, because the stored parts of its checkpoint may be from different steps.";

  private final Map<String, RankGroup> groups = new ConcurrentHashMap<>();
  private final ScriptResumes resumes;
  private final ScriptTelemetry telemetry;
  private final ToIntFunction<Run> ableWorkers;
  private final boolean hasOneWorker;
  private final Clock clock;

  /**
   * @param ableWorkers counts those that could run a script now
   * @param hasOneWorker true for the embedded mode
   */
  public RankGroups(
      ScriptResumes resumes,
      ScriptTelemetry telemetry,
      ToIntFunction<Run> ableWorkers,
      boolean hasOneWorker,
      Clock clock) {
    this.resumes = resumes;
    this.telemetry = telemetry;
    this.ableWorkers = ableWorkers;
    this.hasOneWorker = hasOneWorker;
    this.clock = clock;
  }

  /** The only worker of the embedded mode runs all ranks. */
  ScriptRequest fitted(ScriptRequest request) {
    ScriptJob job = request.script().job();
    return job == null || !hasOneWorker
        ? request
        : new ScriptRequest(
            request.script().withJob(job.onOneWorker()), request.name(), request.tags());
  }

  /** For a run with ranks whose last attempt has started. */
  RankGroup of(Run run) {
    return groups.compute(
        run.id(),
        (_, known) -> {
          if (known != null && known.attempt() >= run.attemptNumber()) {
            return known;
          } else if (known != null) {
            known.close();
          }
          return new RankGroup(run, clock);
        });
  }

  RankHub hubOf(String ticket, int rank) {
    return groups.values().stream()
        .flatMap(group -> group.hubOf(ticket, rank).stream())
        .findFirst()
        .orElseThrow(
            () -> new TrainyardException(ErrorCode.FORBIDDEN, "No script has this ticket."));
  }

  /** Throws unless the sender is the computer of the worker at its place. */
  static void checkPlace(Run run, Scripts.Sender sender) {
    List<RankPlace> places = run.lastAttempt().orElseThrow().places();
    String computer = sender.computer();
    if (sender.place() >= run.neededWorkers()) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "place", "Run " + run.id() + " has no worker at this place.");
    } else if (!places.isEmpty()
        && computer != null
        && !JoinedWorkers.include(places.get(sender.place()).worker(), computer)) {
      throw new TrainyardException(ErrorCode.FORBIDDEN, "Another computer has this place.");
    }
  }

  RankReport.Answer report(Run run, int place, RankReport report) {
    if (run.ranks().isEmpty()) {
      throw new TrainyardException(ErrorCode.ILLEGAL_TRANSITION, "The script has no ranks.");
    }
    ScriptEnd exit = report.exit();
    if (exit == null) {
      return of(run).ready(place, report);
    }
    of(run).exited(place, exit);
    return new RankReport.Answer(null, null);
  }

  /** Only the first worker has curves, settings and media. The others add their output. */
  ScriptReceipt receive(Run run, int place, List<ScriptBatch> batches) {
    RankGroup group = of(run);
    telemetry.append(group.receive(place, batches), List.of());
    long sequence = group.confirm(place, batches);
    ScriptInbox inbox = resumes.tracker().inbox(run);
    if (place == 0 && batches.stream().anyMatch(batch -> batch.load() != null)) {
      inbox.addToNextBatch(group.metrics());
    }
    ScriptReceipt receipt =
        place == 0
            ? inbox.receive(run, batches)
            : new ScriptReceipt(sequence, run.state(), List.of(), List.of());
    // This state stops a script.
    RunState state = goesOn(run) && !group.hasFailed() ? run.state() : RunState.CANCELLED;
    return new ScriptReceipt(receipt.sequence(), state, receipt.notices(), receipt.findings());
  }

  /** A cancel ends the run before the further workers have sent their files. */
  boolean expectsFiles(Run run) {
    RankGroup group = groups.get(run.id());
    return run.hasEnded() && group != null && group.expectsMore();
  }

  private static boolean goesOn(Run run) {
    return run.phase() instanceof RunPhase.Owned owned && owned.intent() == RunPhase.Intent.RUN;
  }

  /** Call it every second. It also finds the runs of which no worker has reported. */
  public void check() {
    RunRegistry registry = resumes.journal().registry();
    Stream.concat(registry.dispatched().stream(), groups.keySet().stream())
        .distinct()
        .forEach(runId -> {
          try {
            check(runId);
          } catch (RuntimeException e) {
            LOG.atWarn().log("The ranks of {} will be checked again: {}", runId, e.toString());
          }
        });
  }

  synchronized void check(String runId) {
    Run run = resumes.journal().registry().find(runId).orElse(null);
    RankGroup known = groups.get(runId);
    if (run != null && run.hasRunningRanks()) {
      RankGroup group = of(run);
      group.check().forEach(sentence -> say(group, sentence));
      group.outcome().ifPresent(outcome -> conclude(run, group, outcome));
    } else if (known != null && !known.expectsMore() && groups.remove(runId, known)) {
      known.close();
    }
  }

  private void say(RankGroup group, String sentence) {
    telemetry.append(List.of(group.output().ofMaster(sentence, clock.instant())), List.of());
  }

  private void conclude(Run run, RankGroup group, RankGroup.Outcome outcome) {
    ScriptInbox inbox = resumes.tracker().inbox(run);
    RankOptions ranks = run.ranks().orElseThrow();
    String lost = ranks.restarts() > 0 && goesOn(run) ? outcome.lostWorker() : null;
    if (lost != null && !group.isQuiet()) {
      return;
    }
    inbox.conclude(run);
    inbox.noteEnd();
    if (lost == null) {
      end(run, goesOn(run) ? outcome.end() : new ScriptEnd(RunState.CANCELLED, null, null));
    } else if (RankPlace.hasShards(run.files())) {
      end(run, new ScriptEnd(RunState.FAILED, outcome.end().reason() + MIXED_SHARDS, null));
    } else {
      // Without any worker, the whole cluster may just be starting.
      int able = ableWorkers.applyAsInt(run);
      RankOptions next = ranks.afterRestart(able == 0 ? ranks.workers() : able);
      say(
          group,
          outcome.end().reason()
              + " The run resumes with a world size of "
              + next.worldSize()
              + ".");
      resumes.restart(run, next, lost, clock.instant());
    }
    group.close();
  }

  private void end(Run run, ScriptEnd end) {
    resumes.tracker().append(new ScriptEvent.ScriptEnded(run.id(), end, null));
  }
}
