package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.telemetry.Counting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a run by one worker. Immutable.
 *
 * @param worker the worker it was opened for, then the one that claimed it
 * @param started the counted Started event, which says where the telemetry begins; null for an
 *     imported run
 * @param resumedFrom the iteration at which it started; null before the start, and for a later
 *     attempt of a script
 * @param lastIteration the last iteration that counts; null while the attempt is active or if
 *     unknown
 * @param places the workers of a script with ranks, beginning with {@code worker}; else empty
 */
public record Attempt(
    int number,
    String worker,
    @Nullable Owner owner,
    Outcome outcome,
    @Nullable String why,
    Instant openedAt,
    @Nullable Started started,
    @Nullable Long resumedFrom,
    @Nullable Instant startedAt,
    @Nullable Instant endedAt,
    @Nullable Long lastIteration,
    List<RankPlace> places) {

  public enum Outcome {
    OPEN,
    OWNED,
    SUCCEEDED,
    FAILED,
    CANCELLED,
    PAUSED,
    LOST,
    DECLINED,
    EXPIRED,
    HANDED_OVER
  }

  static Attempt open(int number, String worker, Instant at) {
    return open(number, worker, at, List.of());
  }

  static Attempt open(int number, String worker, Instant at, List<RankPlace> places) {
    return new Attempt(
        number, worker, null, Outcome.OPEN, null, at, null, null, null, null, null, places);
  }

  Attempt claimed(Owner by) {
    return new Attempt(
        number,
        by.workerId(),
        by,
        Outcome.OWNED,
        why,
        openedAt,
        null,
        null,
        null,
        null,
        null,
        places);
  }

  Attempt started(Started event, Instant at) {
    return new Attempt(
        number,
        worker,
        owner,
        outcome,
        why,
        openedAt,
        event,
        event.resumedFrom(),
        at,
        null,
        null,
        places);
  }

  Attempt closed(Outcome how, @Nullable String reason, Instant at, @Nullable Long last) {
    return new Attempt(
        number,
        worker,
        owner,
        how,
        reason,
        openedAt,
        started,
        resumedFrom,
        startedAt,
        at,
        last,
        places);
  }

  /** Trainyard does not know at which step a script goes on. */
  Attempt ofScript(boolean setAside) {
    Long from = number == 1 ? resumedFrom : null;
    Long last = setAside ? Counting.SET_ASIDE : null;
    return new Attempt(
        number, worker, owner, outcome, why, openedAt, started, from, startedAt, endedAt, last,
        places);
  }

  /** The workers whose slots it takes. */
  public List<String> workers() {
    return places.isEmpty() ? List.of(worker) : places.stream().map(RankPlace::worker).toList();
  }

  /** Returns 0 unless it has started and ended. */
  public long tookMillis() {
    return startedAt == null || endedAt == null
        ? 0
        : Duration.between(startedAt, endedAt).toMillis();
  }

  public boolean isSetAside() {
    return lastIteration != null && lastIteration == Counting.SET_ASIDE;
  }
}
