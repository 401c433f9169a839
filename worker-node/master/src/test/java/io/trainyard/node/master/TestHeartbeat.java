package io.trainyard.node.master;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.telemetry.Heartbeat;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds heartbeats for tests. */
public record TestHeartbeat(Owner owner, long foldedOffset, int freeSlots, boolean lacksJournal) {

  /** A heartbeat of a worker with one free slot. */
  public static TestHeartbeat of(Owner owner) {
    return new TestHeartbeat(owner, owner.incarnation(), 1, false);
  }

  public TestHeartbeat appliedTo(long offset) {
    return new TestHeartbeat(owner, offset, freeSlots, lacksJournal);
  }

  public TestHeartbeat busy() {
    return new TestHeartbeat(owner, foldedOffset, 0, lacksJournal);
  }

  public TestHeartbeat withoutJournal(boolean without) {
    return new TestHeartbeat(owner, foldedOffset, freeSlots, without);
  }

  public Heartbeat.OfWorker build() {
    return build(null, List.of());
  }

  public Heartbeat.OfWorker training(RunProgress run) {
    return build(null, List.of(run));
  }

  /** The last heartbeat of a process that shuts down. */
  Heartbeat.OfWorker leaving() {
    return build(true, List.of());
  }

  private Heartbeat.OfWorker build(@Nullable Boolean leaving, List<RunProgress> runs) {
    return new Heartbeat.OfWorker(
        owner,
        foldedOffset,
        "http://127.0.0.1:8000",
        "cpu",
        1,
        freeSlots,
        List.of(0),
        runs,
        List.of(),
        lacksJournal,
        leaving,
        Instant.EPOCH,
        null,
        null);
  }
}
