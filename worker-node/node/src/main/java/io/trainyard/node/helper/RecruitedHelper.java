package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardPlanner.WorkerTiming;
import io.trainyard.engine.train.parallel.StepTimeAverage;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A helper that has loaded the dataset, as the owner knows it: its parameters, its open share and
 * its speed. Times are monotonic nanoseconds. Not thread-safe.
 */
final class RecruitedHelper {
  /** The first fills its moments and compiles its code; each makes its parameters more exact. */
  private static final int INITIAL_TRIALS = 2;

  private static final long MIN_TRIAL_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();
  private static final long INITIAL_TRIAL_TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long TIMEOUT_MARGIN_NANOS = Duration.ofSeconds(1).toNanos();

  /** A new process needs about so long to reach its speed. */
  private static final long PROBATION_NANOS = Duration.ofSeconds(6).toNanos();

  private final String worker;
  private @Nullable FloatArray replica;
  private StepTimeAverage stepTime = new StepTimeAverage();
  private double linkNanos;
  private int resultCount;
  private long lastResultAt;
  private long lastUsefulAt;
  private double recentSavingNanos;
  private boolean hadShard;
  private @Nullable Task task;
  private double obsoleteSteps;
  private long sequence;
  private @Nullable HelperResult result;

  /**
   * A share that the helper learns.
   *
   * @param steps its work, in steps on whole batches
   * @param trial whether it only measures the helper, so that nobody waits for it
   */
  record Task(Round round, int shard, double steps, boolean trial, long sentAt) {}

  RecruitedHelper(String worker, long now) {
    this.worker = worker;
    // Late answers to an earlier object for this worker must not match.
    this.sequence = now;
  }

  String worker() {
    return worker;
  }

  /** Returns the message for a task. What its rounding loses is a part of the next one. */
  MessageEnvelope assign(Task next, FloatArray parameters) {
    boolean reset = replica == null;
    if (replica == null) {
      replica = FloatArray.outsideHeap(parameters.length());
      replica.clear();
    }
    QuantizedDelta delta = QuantizedDelta.between(replica, parameters);
    delta.addTo(replica);
    // After steering, the helper first ends the share that it had begun ahead.
    obsoleteSteps = task == null ? 0 : task.steps();
    task = next;
    result = null;
    hadShard |= !next.trial();
    return new MessageEnvelope(
        new HelperMessage.TrainAdaptiveShard(++sequence, reset, next.round(), next.shard()),
        delta.bytes());
  }

  /**
   * The answer has arrived between two times, because the owner does not listen while it computes.
   */
  void acceptResult(
      HelperMessage.AdaptiveShardResult message,
      byte[] delta,
      long earliestArrival,
      long latestArrival) {
    Task done = task;
    if (done == null || message.sequence() != sequence) {
      return;
    }
    double minLinkNanos =
        (double) Math.max(0, earliestArrival - done.sentAt() - message.trainingNanos());
    double maxLinkNanos =
        (double) Math.max(0, latestArrival - done.sentAt() - message.trainingNanos());
    if (done.trial()) {
      stepTime = new StepTimeAverage();
      linkNanos = minLinkNanos + (maxLinkNanos - minLinkNanos) / 4;
    } else {
      // The estimate falls until the owner has to wait, and thereby learns the exact time.
      linkNanos +=
          0.3 * (Math.max(minLinkNanos, Math.min(maxLinkNanos, 0.9 * linkNanos)) - linkNanos);
      double relativeSize = done.round().fraction(done.shard()) / done.round().fraction(0);
      result = new HelperResult(message.metrics(), new QuantizedDelta(delta), relativeSize);
    }
    stepTime.add(done.steps(), message.trainingNanos());
    task = null;
    lastResultAt = latestArrival;
    if (++resultCount <= INITIAL_TRIALS) {
      lastUsefulAt = latestArrival;
    }
  }

  Optional<Task> task() {
    return Optional.ofNullable(task);
  }

  Optional<HelperResult> takeResult() {
    Optional<HelperResult> taken = Optional.ofNullable(result);
    result = null;
    return taken;
  }

  /** When the open share is late. */
  long deadline() {
    Task open = task().orElseThrow();
    return open.sentAt()
        + Math.round(1.5 * (linkNanos + (obsoleteSteps + open.steps()) * stepTime.nanos()))
        + TIMEOUT_MARGIN_NANOS;
  }

  /** Whether its trial is long overdue. Nothing is known about the time of the first ones. */
  boolean hasTrialTimedOut(long now) {
    return task != null
        && task.trial()
        && now
            > (isMeasured()
                ? deadline() + PROBATION_NANOS
                : task.sentAt() + INITIAL_TRIAL_TIMEOUT_NANOS);
  }

  boolean isMeasured() {
    return resultCount >= INITIAL_TRIALS;
  }

  boolean hadShard() {
    return hadShard;
  }

  /** The exact time of an answer matters only on a link that is quick enough for shares. */
  boolean expectsResultSoon() {
    return task != null && linkNanos < TIMEOUT_MARGIN_NANOS;
  }

  /** Trials leave a slow link time for other messages. One that met an outage says little. */
  boolean needsTrial(long now) {
    long interval =
        Math.max(MIN_TRIAL_INTERVAL_NANOS, Math.min(Math.round(linkNanos), PROBATION_NANOS));
    return task == null && (!isMeasured() || now - lastResultAt > interval);
  }

  WorkerTiming timing() {
    return new WorkerTiming(worker, stepTime.nanos(), linkNanos);
  }

  double bandwidthMegabits() {
    int bytes = 2 * QuantizedDelta.bytesFor(Objects.requireNonNull(replica).length());
    return bytes * 8e3 / Math.max(1e6, linkNanos);
  }

  /** Rounds can gain less than planned, above all on a link that stalls. */
  void addSaving(double nanos) {
    recentSavingNanos = 0.8 * recentSavingNanos + nanos;
  }

  /** Returns false once it has not been worth its share for a while. */
  boolean reviewUsefulness(boolean inPlan, long now) {
    if (inPlan && recentSavingNanos >= 0) {
      lastUsefulAt = now;
    }
    return lastResultAt - lastUsefulAt < PROBATION_NANOS;
  }

  void freeReplica() {
    if (replica != null) {
      replica.release();
    }
  }
}
