package io.trainyard.node.worker;

import io.trainyard.contract.telemetry.Task;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The worker's only slot: free, reserved for a claim or occupied by an attempt. Thread-safe. */
final class Slot {
  private final Runnable onChange;
  private @Nullable Task task;
  private @Nullable AttemptController attempt;
  private boolean open;
  private boolean claims;

  Slot(Runnable onChange) {
    this.onChange = onChange;
  }

  void open() {
    synchronized (this) {
      open = true;
    }
    onChange.run();
  }

  /** Accepts no more runs. */
  synchronized void close() {
    open = false;
  }

  /** Reserves the slot for a claim if it is free. */
  synchronized boolean take(Task claimed) {
    if (!open || task != null) {
      return false;
    }
    task = claimed;
    claims = true;
    return true;
  }

  /** The same for the ranks of a script that another worker has claimed. */
  synchronized boolean takeWithoutClaim(Task ofOther) {
    boolean taken = take(ofOther);
    claims &= !taken;
    return taken;
  }

  synchronized void setAttempt(AttemptController started) {
    attempt = started;
  }

  void release() {
    synchronized (this) {
      task = null;
      attempt = null;
    }
    onChange.run();
  }

  /** Returns whether neither an attempt nor a claim occupies the slot. */
  synchronized boolean isEmpty() {
    return task == null;
  }

  synchronized boolean isOpen() {
    return open;
  }

  synchronized Optional<AttemptController> attempt() {
    return Optional.ofNullable(attempt);
  }

  /** Returns the run whose claim is undecided. */
  synchronized List<String> undecidedClaims() {
    return task == null || attempt != null || !claims ? List.of() : List.of(task.runId());
  }

  synchronized int freeSlots() {
    return open && task == null ? 1 : 0;
  }
}
