package io.trainyard.node.helper.adaptive;

import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.merging.ParameterServer;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.MessageEnvelope;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * The owner's record of one helper: its data, its open tasks, and a replica of its parameters.
 * Times are monotonic nanoseconds. Not thread-safe.
 */
final class RecruitedHelper {
  /** One task runs, and one waits for it. */
  static final int OPEN_TASKS = 2;

  /** The first delta is the whole network, whose error would take many rounds to correct. */
  private static final int FIRST_BITS = 8;

  /** A result is late after this many times the expected time, plus the margin. */
  private static final int TIMEOUT_FACTOR = 3;

  private static final long TIMEOUT_MARGIN = Duration.ofSeconds(3).toNanos();

  /** A helper that still offers its help this long after a task was sent has not received it. */
  private static final long MAX_DELIVERY_NANOS = Duration.ofSeconds(10).toNanos();

  private static final long FIRST_TIMEOUT = Duration.ofMinutes(1).toNanos();

  private final String worker;
  private final Deque<LocalTask> open = new ArrayDeque<>();

  /** The shared parameters as the helper knows them, which is the sum of all deltas sent to it. */
  private @Nullable FloatArray replica;

  private PartSchedule.Holding holding = PartSchedule.Holding.UNKNOWN;
  private @Nullable Double megabits;
  private long sequence;
  private long sentAt;
  private long heardAt;
  private long timeout = FIRST_TIMEOUT;
  private long itemNanos;

  RecruitedHelper(String worker, long now) {
    this.worker = worker;
    // Starting at the current time keeps late results from before a release from matching.
    this.sequence = now;
    this.heardAt = now;
  }

  String worker() {
    return worker;
  }

  PartSchedule.Holding holding() {
    return holding;
  }

  OptionalDouble megabits() {
    return megabits == null ? OptionalDouble.empty() : OptionalDouble.of(megabits);
  }

  int openTasks() {
    return open.size();
  }

  void heard(PartSchedule.Holding held, long now) {
    holding = held;
    heardAt = now;
  }

  /**
   * Opens tasks and returns their message. The delta is taken against the replica, so the
   * quantization error of one message is part of the next (error feedback).
   */
  MessageEnvelope assign(
      List<LocalTask> tasks,
      HelperMessage.HoldParts hold,
      ParameterServer server,
      int bits,
      boolean gradients) {
    FloatArray shared = server.parameters();
    boolean reset = replica == null;
    if (replica == null) {
      replica = FloatArray.outsideHeap(shared.length());
      replica.clear();
    }
    QuantizedDelta delta = QuantizedDelta.between(replica, shared, reset ? FIRST_BITS : bits);
    delta.addTo(replica, 1);
    open.addAll(tasks);
    float[] classWeights = reset ? server.classWeights().orElse(null) : null;
    return new MessageEnvelope(
        new HelperMessage.TrainTasks(++sequence, reset, classWeights, tasks, hold, bits, gradients),
        delta.bytes());
  }

  /** Starts the timeout. On a slow link, the sending itself may have taken long. */
  void sent(long now) {
    sentAt = now;
  }

  boolean hasReplica() {
    return replica != null;
  }

  /** Closes the oldest task, unless the result is a repeated or an obsolete one. */
  Optional<LocalTask> close(HelperMessage.TaskResult result, long now) {
    if (result.sequence() != sequence || open.isEmpty()) {
      return Optional.empty();
    }
    heard(result.holding(), now);
    megabits = result.megabits() == null ? megabits : result.megabits();
    timeout = TIMEOUT_FACTOR * (now - sentAt) + TIMEOUT_MARGIN;
    itemNanos = result.report().busyNanos() / open.element().items();
    return Optional.of(open.remove());
  }

  /** The last result may have been ready before it was due, so the task's own time is added. */
  boolean isLate(long now) {
    return !open.isEmpty()
        && (now - sentAt > timeout + TIMEOUT_FACTOR * itemNanos * open.element().items()
            || heardAt - sentAt > MAX_DELIVERY_NANOS);
  }

  long silentNanos(long now) {
    return now - heardAt;
  }

  /** Forgets the tasks and frees the replica, so the next message resets the helper. */
  void reset() {
    open.clear();
    if (replica != null) {
      replica.release();
      replica = null;
    }
  }
}
