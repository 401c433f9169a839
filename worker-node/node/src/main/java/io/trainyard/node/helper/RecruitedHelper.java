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
 * The owner's record of one adaptive helper that has loaded the dataset: a replica of its
 * parameters, its open task, and its measured speed and link. A new helper first trains trial
 * rounds, and gets real shards once it {@link #isMeasured}. Times are monotonic nanoseconds. Not
 * thread-safe.
 */
final class RecruitedHelper {
  /**
   * The first trial warms up the helper's optimizer state and JIT compiler. Each trial also reduces
   * the quantization error of its parameters.
   */
  private static final int INITIAL_TRIALS = 2;

  private static final long MIN_TRIAL_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();
  private static final long INITIAL_TRIAL_TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long TIMEOUT_MARGIN_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * A helper may be useless for this long before it is released, because a new process needs about
   * that long to reach its full speed.
   */
  private static final long PROBATION_NANOS = Duration.ofSeconds(6).toNanos();

  /** A result is late after this many times its expected duration, plus the margin. */
  private static final double TIMEOUT_FACTOR = 1.5;

  /** The weight of a new measurement in the moving average of the link's delay. */
  private static final double LINK_SMOOTHING = 0.3;

  /** Where the bounds allow it, a round's delay is taken to be this fraction of the estimate. */
  private static final double LINK_OPTIMISM = 0.9;

  /** Each round multiplies the savings of all earlier rounds by this factor. */
  private static final double SAVING_DECAY = 0.8;

  private final String worker;

  /** The owner's parameters as the helper knows them, which is the sum of all deltas sent to it. */
  private @Nullable FloatArray replica;

  private StepTimeAverage stepTime = new StepTimeAverage();

  /** The estimated time that the messages of one round take in both directions. */
  private double linkNanos;

  private int resultCount;
  private long lastResultAt;
  private long lastUsefulAt;
  private double recentSavingNanos;
  private boolean hadShard;
  private @Nullable Task task;

  /** The work of a replaced task, which the helper finishes before it starts the open one. */
  private double obsoleteSteps;

  private long sequence;
  private @Nullable HelperResult result;

  /**
   * A shard that has been sent to the helper.
   *
   * @param steps the amount of work, in steps on whole batches
   * @param trial whether it only measures the helper, so that nobody waits for it or uses its
   *     result
   */
  record Task(Round round, int shard, double steps, boolean trial, long sentAt) {}

  RecruitedHelper(String worker, long now) {
    this.worker = worker;
    // Starting at the current time keeps late results from before a release from matching.
    this.sequence = now;
  }

  String worker() {
    return worker;
  }

  /**
   * Opens a task and returns its message. The delta is taken against the replica, so the
   * quantization error of one message is part of the next (error feedback).
   */
  MessageEnvelope assign(Task next, FloatArray parameters) {
    boolean reset = replica == null;
    if (replica == null) {
      replica = FloatArray.outsideHeap(parameters.length());
      replica.clear();
    }
    QuantizedDelta delta = QuantizedDelta.between(replica, parameters);
    delta.addTo(replica);
    // A task is still open if the helper started a round ahead, and steering has changed that
    // round.
    obsoleteSteps = task == null ? 0 : task.steps();
    task = next;
    result = null;
    hadShard |= !next.trial();
    return new MessageEnvelope(
        new HelperMessage.TrainAdaptiveShard(++sequence, reset, next.round(), next.shard()),
        delta.bytes());
  }

  /**
   * Closes the open task and updates the estimates of speed and link. Only bounds of the arrival
   * time are known, because the owner does not read messages while it computes.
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
      // A result that came while the owner computed gives only bounds of the delay. The sample is
      // then a little below the estimate, so the helper's shard grows from round to round. Once the
      // owner has to wait for a result, the bounds are equal and the sample is exact.
      double sample = Math.max(minLinkNanos, Math.min(maxLinkNanos, LINK_OPTIMISM * linkNanos));
      linkNanos += LINK_SMOOTHING * (sample - linkNanos);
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

  /** Returns the time after which the result of the open task is late. */
  long deadline() {
    Task open = task().orElseThrow();
    double expectedNanos = linkNanos + (obsoleteSteps + open.steps()) * stepTime.nanos();
    return open.sentAt() + Math.round(TIMEOUT_FACTOR * expectedNanos) + TIMEOUT_MARGIN_NANOS;
  }

  /**
   * Returns whether a trial is long overdue. The first trials have a fixed timeout, because the
   * helper's speed is still unknown.
   */
  boolean hasTrialTimedOut(long now) {
    if (task == null || !task.trial()) {
      return false;
    }
    return now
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

  /**
   * Returns whether the owner should read messages often. The exact arrival time matters only on a
   * link that is fast enough for shards.
   */
  boolean expectsResultSoon() {
    return task != null && linkNanos < TIMEOUT_MARGIN_NANOS;
  }

  /**
   * Returns whether a helper without a shard should be measured again. The interval leaves a slow
   * link time for other messages. It is capped, because a trial during an outage overestimates the
   * link's delay.
   */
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

  /**
   * Records the time that the helper saved in a round. It can be less than planned or negative,
   * especially on a link that stalls.
   */
  void addSaving(double nanos) {
    recentSavingNanos = SAVING_DECAY * recentSavingNanos + nanos;
  }

  /** Starts the probation anew if the planner uses the helper and its rounds lose no time. */
  void updateUsefulness(boolean inPlan, long now) {
    if (inPlan && recentSavingNanos >= 0) {
      lastUsefulAt = now;
    }
  }

  /** Returns whether the helper has not been useful for the whole probation time. */
  boolean isUseless() {
    return lastResultAt - lastUsefulAt >= PROBATION_NANOS;
  }

  void freeReplica() {
    if (replica != null) {
      replica.release();
    }
  }
}
