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
  private static final int FIRST_TRIALS = 2;

  private static final long BETWEEN_TRIALS = Duration.ofMillis(500).toNanos();
  private static final long LONGEST_TRIAL = Duration.ofMinutes(1).toNanos();
  private static final long GRACE = Duration.ofSeconds(1).toNanos();

  /** A new process needs about so long to reach its speed. */
  private static final long PROBATION = Duration.ofSeconds(6).toNanos();

  private final String worker;
  private @Nullable FloatArray replica;
  private StepTimeAverage step = new StepTimeAverage();
  private double link;
  private int answers;
  private long lastAnswer;
  private long lastUseful;
  private double recentGain;
  private boolean hadShard;
  private @Nullable Task task;
  private double obsoleteSteps;
  private long number;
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
    this.number = now;
  }

  String worker() {
    return worker;
  }

  /** Returns the message for a task. What its rounding loses is a part of the next one. */
  MessageEnvelope assign(Task next, FloatArray parameters) {
    boolean fresh = replica == null;
    if (replica == null) {
      replica = FloatArray.outsideHeap(parameters.length());
      replica.clear();
    }
    QuantizedDelta change = QuantizedDelta.between(replica, parameters);
    change.addTo(replica);
    // After steering, the helper first ends the share that it had begun ahead.
    obsoleteSteps = task == null ? 0 : task.steps();
    task = next;
    result = null;
    hadShard |= !next.trial();
    return new MessageEnvelope(
        new HelperMessage.TrainAdaptiveShard(++number, fresh, next.round(), next.shard()),
        change.bytes());
  }

  /**
   * The answer has arrived between two times, because the owner does not listen while it computes.
   */
  void acceptResult(
      HelperMessage.AdaptiveShardResult answer, byte[] change, long earliest, long latest) {
    Task done = task;
    if (done == null || answer.sequence() != number) {
      return;
    }
    double least = (double) Math.max(0, earliest - done.sentAt() - answer.trainingNanos());
    double most = (double) Math.max(0, latest - done.sentAt() - answer.trainingNanos());
    if (done.trial()) {
      step = new StepTimeAverage();
      link = least + (most - least) / 4;
    } else {
      // The estimate falls until the owner has to wait, and thereby learns the exact time.
      link += 0.3 * (Math.max(least, Math.min(most, 0.9 * link)) - link);
      double relativeSize = done.round().fraction(done.shard()) / done.round().fraction(0);
      result = new HelperResult(answer.metrics(), new QuantizedDelta(change), relativeSize);
    }
    step.add(done.steps(), answer.trainingNanos());
    task = null;
    lastAnswer = latest;
    if (++answers <= FIRST_TRIALS) {
      lastUseful = latest;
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
        + Math.round(1.5 * (link + (obsoleteSteps + open.steps()) * step.nanos()))
        + GRACE;
  }

  /** Whether its trial is long overdue. Nothing is known about the time of the first ones. */
  boolean hasTrialTimedOut(long now) {
    return task != null
        && task.trial()
        && now > (isMeasured() ? deadline() + PROBATION : task.sentAt() + LONGEST_TRIAL);
  }

  boolean isMeasured() {
    return answers >= FIRST_TRIALS;
  }

  boolean hadShard() {
    return hadShard;
  }

  /** The exact time of an answer matters only on a link that is quick enough for shares. */
  boolean expectsResultSoon() {
    return task != null && link < GRACE;
  }

  /** Trials leave a slow link time for other messages. One that met an outage says little. */
  boolean needsTrial(long now) {
    long pause = Math.max(BETWEEN_TRIALS, Math.min(Math.round(link), PROBATION));
    return task == null && (!isMeasured() || now - lastAnswer > pause);
  }

  WorkerTiming timing() {
    return new WorkerTiming(worker, step.nanos(), link);
  }

  double bandwidthMegabits() {
    int bytes = 2 * QuantizedDelta.bytesFor(Objects.requireNonNull(replica).length());
    return bytes * 8e3 / Math.max(1e6, link);
  }

  /** Rounds can gain less than planned, above all on a link that stalls. */
  void addSaving(double nanos) {
    recentGain = 0.8 * recentGain + nanos;
  }

  /** Returns false once it has not been worth its share for a while. */
  boolean reviewUsefulness(boolean planned, long now) {
    if (planned && recentGain >= 0) {
      lastUseful = now;
    }
    return lastAnswer - lastUseful < PROBATION;
  }

  void freeReplica() {
    if (replica != null) {
      replica.release();
    }
  }
}
