package io.trainyard.node.run;

import io.trainyard.contract.run.Checkpoint;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state of all runs and workers at an offset of the journal. Immutable and shared between
 * threads. A changed registry shares all unchanged parts with the old one.
 *
 * @param offset the offset of the last applied event; -1 before the first
 * @param runs by run id
 * @param submissionOrder run ids by the offset of their Submitted event
 * @param removed ids of removed runs, which cannot be used again
 * @param queued the runs that wait for a slot
 * @param dispatched ids of the runs with an open or owned attempt
 * @param workers the newest process of each worker, by worker id
 * @param labels the id of the run whose model has the label, by label
 */
public record RunRegistry(
    long offset,
    PMap<String, Run> runs,
    PSortedMap<Long, String> submissionOrder,
    PSet<String> removed,
    RunQueue queued,
    PSet<String> dispatched,
    PMap<String, WorkerProcess> workers,
    PMap<String, String> labels,
    SearchRegistry searches) {

  /** A worker process. Its incarnation is the journal offset of its WorkerStarted event. */
  public record WorkerProcess(long incarnation, long pid, String address) {}

  public static final RunRegistry EMPTY =
      new RunRegistry(
          -1,
          HashTreePMap.empty(),
          TreePMap.empty(),
          HashTreePSet.empty(),
          RunQueue.EMPTY,
          HashTreePSet.empty(),
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          SearchRegistry.EMPTY);

  public Stream<Run> newestFirst() {
    return submissionOrder.descendingMap().values().stream()
        .map(id -> Objects.requireNonNull(runs.get(id)));
  }

  public Optional<Run> find(String runId) {
    return Optional.ofNullable(runs.get(runId));
  }

  /**
   * Returns the epoch of the model of the run that has left this one's starting state. That run is
   * not the parent of a retry.
   */
  public Optional<Integer> continuedEpoch(Run run) {
    Checkpoint start = run.submission().startFrom();
    if (start == null) {
      return Optional.empty();
    }
    return runs.values().stream()
        .filter(other -> RunBlobIds.of(other).anyMatch(start.blobId()::equals))
        // Another continuation of the same run may need that blob, too.
        .filter(other -> !start.equals(other.submission().startFrom()))
        .flatMap(other -> Stream.ofNullable(other.result()))
        .map(result -> Objects.requireNonNullElse(result.bestEpoch(), result.epochs()))
        .findFirst();
  }

  /** Returns the runs with an open or owned attempt. */
  public Stream<Run> dispatchedRuns() {
    return dispatched.stream().flatMap(runId -> find(runId).stream());
  }

  /** Returns the runs of a search's trials, without those that were removed. */
  public Stream<Run> trialRuns(Search search) {
    return search.trials().stream().flatMap(trial -> find(trial.runId()).stream());
  }

  /** Returns whether a run has this id or had it before it was removed. */
  public boolean isIdTaken(String runId) {
    return runs.containsKey(runId) || removed.contains(runId);
  }

  public OptionalLong incarnation(String workerId) {
    WorkerProcess process = workers.get(workerId);
    return process == null ? OptionalLong.empty() : OptionalLong.of(process.incarnation());
  }

  /** Returns the ids of the queued runs; the next one to start comes first. */
  public Collection<String> queuedIds() {
    return queued.inOrder(this::countOnWorkers);
  }

  /** Returns the number of slots that open and owned attempts take, by {@link Run#person}. */
  public Map<String, Long> countOnWorkers() {
    return dispatchedRuns()
        .collect(Collectors.groupingBy(Run::person, Collectors.summingLong(Run::neededWorkers)));
  }

  /** Returns the registry at a later offset, after a record that had no effect. */
  public RunRegistry atOffset(long newOffset) {
    return new RunRegistry(
        newOffset, runs, submissionOrder, removed, queued, dispatched, workers, labels, searches);
  }

  public int countAhead(Run run) {
    return queued.countAhead(run, this::countOnWorkers);
  }

  /**
   * Returns the journal offset from which on all events are needed to continue the work. All
   * earlier ones concern runs and searches that have ended, and only a resume (R17), which needs no
   * earlier event, changes these again.
   */
  public long firstNeededOffset() {
    long runsFrom =
        runs.values().stream()
            .filter(run -> !run.hasEnded())
            .mapToLong(Run::submittedOffset)
            .min()
            .orElse(offset + 1);
    return searches.active().stream().mapToLong(Search::offset).reduce(runsFrom, Math::min);
  }

  RunRegistry with(Run run) {
    boolean held = run.phase() instanceof RunPhase.Open || run.phase() instanceof RunPhase.Owned;
    Run was = runs.get(run.id());

    return new RunRegistry(
        offset,
        runs.plus(run.id(), run),
        was == null ? submissionOrder.plus(run.submittedOffset(), run.id()) : submissionOrder,
        removed,
        queued.with(was, run, offset),
        held ? dispatched.plus(run.id()) : dispatched.minus(run.id()),
        workers,
        labels,
        searches);
  }

  RunRegistry without(Run run) {
    return new RunRegistry(
        offset,
        runs.minus(run.id()),
        submissionOrder.minus(run.submittedOffset()),
        removed.plus(run.id()),
        queued,
        dispatched,
        workers,
        labels,
        searches);
  }

  RunRegistry withWorker(String workerId, WorkerProcess process) {
    return new RunRegistry(
        offset,
        runs,
        submissionOrder,
        removed,
        queued,
        dispatched,
        workers.plus(workerId, process),
        labels,
        searches);
  }

  public Optional<Run> withLabel(String label) {
    return Optional.ofNullable(labels.get(label)).flatMap(this::find);
  }

  /** Returns the labels of the run's model, sorted. */
  public List<String> labelsOf(String runId) {
    return labels.entrySet().stream()
        .filter(label -> label.getValue().equals(runId))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  RunRegistry with(PMap<String, String> nextLabels) {
    return new RunRegistry(
        offset, runs, submissionOrder, removed, queued, dispatched, workers, nextLabels, searches);
  }

  RunRegistry with(Search search) {
    return with(searches.with(search));
  }

  RunRegistry with(SearchRegistry next) {
    return new RunRegistry(
        offset, runs, submissionOrder, removed, queued, dispatched, workers, labels, next);
  }
}
