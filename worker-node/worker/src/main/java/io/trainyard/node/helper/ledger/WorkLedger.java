package io.trainyard.node.helper.ledger;

import io.trainyard.contract.internal.text.ComputerWorkText;
import io.trainyard.contract.run.ComputerWork;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adds up what each computer does in an attempt. Work is measured in the nanoseconds that the owner
 * would have needed for it. Not thread-safe.
 */
public final class WorkLedger {
  private final String owner;
  private final UnaryOperator<String> computerOf;
  private final Consumer<String> log;
  private final Map<String, Entry> byWorker = new HashMap<>();
  private final Map<String, Entry> byComputer = new LinkedHashMap<>();

  private static final class Entry {
    final String computer;
    double workNanos;
    @Nullable Double savedSeconds;
    @Nullable Double linkMegabits;
    @Nullable HelperReleaseReason releaseReason;

    Entry(String computer) {
      this.computer = computer;
    }
  }

  /**
   * @param computerOf maps a worker to its computer, and is called once for each worker
   * @param log receives a sentence when a helper is released, and when it is back
   */
  public WorkLedger(String owner, UnaryOperator<String> computerOf, Consumer<String> log) {
    this.owner = owner;
    this.computerOf = computerOf;
    this.log = log;
    register(owner);
  }

  public String owner() {
    return owner;
  }

  /** Lists the computer of a worker, even if it never does any work. */
  public void register(String worker) {
    var _ = entry(worker);
  }

  /** Returns the name of a worker's computer, which is listed from then on. */
  public String computerOf(String worker) {
    return entry(worker).computer;
  }

  public void addWork(String worker, double nanos) {
    Entry entry = entry(worker);
    entry.workNanos += nanos;
    if (entry.releaseReason != null) {
      entry.releaseReason = null;
      log.accept(entry.computer + " helps again");
    }
  }

  /** Adds time that a helper has saved, which is negative if it has delayed the run. */
  public void addSaving(String worker, double nanos) {
    Entry entry = entry(worker);
    if (!entry.equals(entry(owner))) {
      entry.savedSeconds = Objects.requireNonNullElse(entry.savedSeconds, 0.0) + nanos / 1e9;
    }
  }

  public void setBandwidth(String worker, double megabits) {
    entry(worker).linkMegabits = megabits;
  }

  public void recordRelease(String worker, HelperReleaseReason reason) {
    Entry entry = entry(worker);
    if (reason != entry.releaseReason) {
      entry.releaseReason = reason;
      log.accept(entry.computer + " " + ComputerWorkText.PLAIN.of(view(entry)));
    }
  }

  /** Returns the owner's computer first, or an empty list if no other computer took part. */
  public List<ComputerWork> computers() {
    return byComputer.size() == 1
        ? List.of()
        : byComputer.values().stream().map(this::view).toList();
  }

  /** Returns the work of all computers together. */
  public double seconds() {
    return byComputer.values().stream().mapToDouble(entry -> entry.workNanos).sum() / 1e9;
  }

  private ComputerWork view(Entry entry) {
    double fraction = entry.workNanos == 0 ? 0 : entry.workNanos / 1e9 / seconds();
    HelperReleaseReason reason = entry.releaseReason;
    String failure = reason != null && reason.isFailure() ? reason.name() : null;
    String released = reason == null ? null : reason.isFailure() ? "UNRELIABLE" : reason.name();
    return new ComputerWork(
        entry.computer, fraction, entry.savedSeconds, entry.linkMegabits, released, failure);
  }

  private Entry entry(String worker) {
    return byWorker.computeIfAbsent(
        worker, id -> byComputer.computeIfAbsent(computerOf.apply(id), Entry::new));
  }
}
