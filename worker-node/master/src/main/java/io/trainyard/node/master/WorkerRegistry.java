package io.trainyard.node.master;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/** The last heartbeat of each worker. Safe for use by any thread. */
public final class WorkerRegistry {
  /** After three missed heartbeats a worker gets no new attempts and is shown as lost. */
  static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(7);

  /**
   * After this time a worker is no longer listed, because its computer may never come back. Its
   * runs have long been given to others.
   */
  static final Duration LISTING_TIMEOUT = Duration.ofHours(1);

  private final Map<String, ReceivedHeartbeat> newest = new ConcurrentHashMap<>();

  /** The last incarnation of each worker that has left; older processes are ignored. */
  private final Map<String, Long> departedIncarnations = new ConcurrentHashMap<>();

  /** The last incarnation of each worker whose process is known to have ended. */
  private final Map<String, Long> exitedIncarnations = new ConcurrentHashMap<>();

  private final MonotonicTimer timer;

  public WorkerRegistry(MonotonicTimer timer) {
    this.timer = timer;
  }

  /**
   * A heartbeat.
   *
   * @param readAt by the monotonic clock
   * @param writtenAt by the broker's clock, for display
   */
  public record ReceivedHeartbeat(Heartbeat.OfWorker heartbeat, long readAt, Instant writtenAt) {}

  /** Stores a heartbeat, unless a newer process of the worker has sent one. */
  public void onHeartbeat(Heartbeat.OfWorker heartbeat, Instant writtenAt) {
    ReceivedHeartbeat last = new ReceivedHeartbeat(heartbeat, timer.nanoTime(), writtenAt);
    String worker = heartbeat.owner().workerId();
    if (Boolean.TRUE.equals(heartbeat.leaving())) {
      forget(worker, heartbeat.owner().incarnation());
    }
    if (heartbeat.owner().incarnation() <= departedIncarnations.getOrDefault(worker, -1L)) {
      return;
    }
    newest.merge(worker, last, WorkerRegistry::newer);
  }

  /** Removes a worker that has shut down, until a new process of it starts. */
  void forget(String workerId, long incarnation) {
    departedIncarnations.merge(workerId, incarnation, Math::max);
    newest.computeIfPresent(
        workerId,
        (id, last) -> last.heartbeat().owner().incarnation() <= incarnation ? null : last);
  }

  /** Records the end of a process, which a supervisor reports before heartbeats are missed. */
  public void onExit(String workerId, long incarnation) {
    exitedIncarnations.merge(workerId, incarnation, Math::max);
  }

  public boolean hasExited(Owner owner) {
    return exitedIncarnations.getOrDefault(owner.workerId(), -1L) == owner.incarnation();
  }

  private static ReceivedHeartbeat newer(ReceivedHeartbeat old, ReceivedHeartbeat next) {
    return next.heartbeat().owner().incarnation() >= old.heartbeat().owner().incarnation()
        ? next
        : old;
  }

  /** Returns the last heartbeats of the workers that have sent one in the last hour. */
  public List<ReceivedHeartbeat> all() {
    newest.values().removeIf(last -> age(last) >= LISTING_TIMEOUT.toNanos());
    return List.copyOf(newest.values());
  }

  public List<Heartbeat.OfWorker> up() {
    return all().stream().filter(this::isUp).map(ReceivedHeartbeat::heartbeat).toList();
  }

  /** Returns whether the worker's heartbeats are recent, and its process has not ended. */
  public boolean isUp(ReceivedHeartbeat last) {
    return age(last) < HEARTBEAT_TIMEOUT.toNanos() && !hasExited(last.heartbeat().owner());
  }

  public boolean isUp(String workerId) {
    ReceivedHeartbeat last = newest.get(workerId);
    return last != null && isUp(last);
  }

  private long age(ReceivedHeartbeat last) {
    return timer.nanoTime() - last.readAt();
  }

  public int countUp() {
    return (int) newest.values().stream().filter(this::isUp).count();
  }

  /** Returns the number of partitions of the tasks topic. An administrator may have added some. */
  public int taskPartitions() {
    int read = up().stream().mapToInt(worker -> worker.partitions().size()).sum();
    return Math.max(Topics.TASKS.partitions(), read);
  }

  /** Returns the newest incarnation that has sent a heartbeat. */
  public OptionalLong incarnation(String workerId) {
    ReceivedHeartbeat last = newest.get(workerId);
    return last == null
        ? OptionalLong.empty()
        : OptionalLong.of(last.heartbeat().owner().incarnation());
  }

  public Optional<RunProgress> progress(String runId, int attempt) {
    return newest.values().stream()
        .flatMap(last -> last.heartbeat().runs().stream())
        .filter(run -> run.runId().equals(runId) && run.attempt() == attempt)
        .findFirst();
  }
}
