package io.trainyard.contract.telemetry;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.AttemptView;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which metrics and log lines of a run count, if several attempts repeat the same
 * iterations. Charts, event streams and the history all use it. A metric counts if its iteration is
 * neither above the checkpoint from which any later attempt started, nor above the last iteration
 * of its own attempt. A log line counts if its offset is below the first log offset of all later
 * attempts. Immutable.
 *
 * <p>The later attempts of a script have no starts, because only its points tell where it goes on.
 *
 * @param starts starts of the run's attempts, in order
 * @param ends ends of the attempts that have ended
 */
public record Counting(List<Start> starts, List<End> ends) {
  /** Counts every metric and log line. */
  public static final Counting EVERYTHING = new Counting(List.of(), List.of());

  /** The last iteration of a script's attempt that a resume has set aside, so that none counts. */
  public static final long SET_ASIDE = -1;

  public Counting {
    starts = List.copyOf(starts);
    ends = List.copyOf(ends);
  }

  /** The iteration from which an attempt started, and the offset of its first log line. */
  public record Start(int attempt, long resumedFrom, long logsOffset) {}

  /**
   * The end of an attempt.
   *
   * @param lastIteration last iteration that the attempt reported; for a lost attempt, that of its
   *     last checkpoint
   */
  public record End(int attempt, long lastIteration) {}

  /** Creates the rule from the attempts of a {@code RunView}, oldest first. */
  public static Counting of(List<AttemptView> attempts) {
    Counting counting = EVERYTHING;
    for (AttemptView attempt : attempts) {
      Long resumedFrom = attempt.resumedFrom();
      StreamPosition logs = attempt.logs();
      if (resumedFrom != null && logs != null) {
        counting = counting.started(attempt.number(), resumedFrom, logs.offset());
        Long last = attempt.lastIteration();
        counting = last == null ? counting : counting.ended(attempt.number(), last);
      } else if (attempt.isSetAside()) {
        counting = counting.ended(attempt.number(), SET_ASIDE);
      }
    }
    return counting;
  }

  /** Returns a copy with the start of another attempt. */
  public Counting started(int attempt, long resumedFrom, long logsOffset) {
    List<Start> more = new ArrayList<>(starts);
    more.add(new Start(attempt, resumedFrom, logsOffset));
    return new Counting(more, ends);
  }

  /** Returns a copy with the end of an attempt. */
  public Counting ended(int attempt, long lastIteration) {
    List<End> more = new ArrayList<>(ends);
    more.add(new End(attempt, lastIteration));
    return new Counting(starts, more);
  }

  /** Returns whether a metric counts. */
  public boolean metric(int attempt, long iteration) {
    // Called for up to a million metrics, so it avoids streams.
    for (Start start : starts) {
      if (start.attempt > attempt && iteration > start.resumedFrom) {
        return false;
      }
    }
    for (End end : ends) {
      if (end.attempt == attempt && iteration > end.lastIteration) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a log line counts.
   *
   * @param offset offset of the line in the run's partition of the logs topic
   */
  public boolean log(int attempt, long offset) {
    return starts.stream().noneMatch(s -> s.attempt > attempt && offset >= s.logsOffset);
  }
}
