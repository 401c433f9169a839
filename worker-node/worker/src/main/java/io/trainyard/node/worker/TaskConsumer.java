package io.trainyard.node.worker;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes tasks from this worker's partitions on its own thread, which never waits for a decision:
 * the partition of an undecided task is paused, and its offset is committed after the decision.
 */
final class TaskConsumer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TaskConsumer.class);

  /**
   * A poll returns as soon as a task arrives; more polls would only take time from the training.
   */
  private static final Duration POLL = Duration.ofMillis(500);

  /** A poll does not return for a decision or for the first partitions. */
  private static final Duration SHORT_POLL = Duration.ofMillis(50);

  private final LogReader reader;
  private final Function<Task, CompletableFuture<Void>> claimer;
  private final Runnable onFenced;
  private final Consumer<List<Integer>> onAssignment;
  private final Thread thread;
  private final Queue<LogRecord> decided = new ConcurrentLinkedQueue<>();
  private List<Integer> partitions = List.of();
  private volatile boolean closed;

  /**
   * @param claims decides about a task
   * @param onAssignment receives the partitions after each change
   * @param onFenced called when another process has joined the group under this worker's id
   */
  TaskConsumer(
      RecordLog log,
      String workerId,
      Function<Task, CompletableFuture<Void>> claims,
      Consumer<List<Integer>> onAssignment,
      Runnable onFenced) {
    this.reader = log.taskReader(workerId);
    this.claimer = claims;
    this.onAssignment = onAssignment;
    this.onFenced = onFenced;
    this.thread = DaemonThreads.unstarted("tasks", this::run);
  }

  void start() {
    thread.start();
  }

  private void run() {
    while (!closed) {
      try {
        reader.poll(pollTimeout()).forEach(this::handle);
        commitDecided();
        reportPartitions();
      } catch (LogException.Interrupted e) {
        LOG.debug("reading tasks was interrupted to close");
      } catch (LogException.Fenced e) {
        LOG.error("another process uses this worker's id");
        closed = true;
        onFenced.run();
      } catch (LogException e) {
        LOG.warn("tasks cannot be read at the moment; trying again", e);
      }
    }
    reader.close();
  }

  private Duration pollTimeout() {
    return partitions.isEmpty() || reader.hasPaused() ? SHORT_POLL : POLL;
  }

  private void handle(LogRecord record) {
    var decoded = record.decode(Task.class);
    if (decoded instanceof RecordCodec.Decoded.Ours<Task> ours) {
      reader.pause(record.partition());
      var _ =
          claimer
              .apply(ours.value())
              .whenComplete((nothing, failure) -> {
                if (failure != null) {
                  LOG.error("could not decide about a task", failure);
                }
                decided.add(record);
              });
    } else {
      LOG.atWarn()
          .addKeyValue("partition", record.partition().number())
          .addKeyValue("offset", record.offset())
          .log("skipped a task record that cannot be read");
      decided.add(record);
    }
  }

  /** A failed commit is harmless: the task is delivered again and skipped. */
  private void commitDecided() {
    for (var record = decided.poll(); record != null; record = decided.poll()) {
      Partition partition = record.partition();
      if (reader.assignment().contains(partition)) {
        reader.resume(partition);
        reader.commit(Map.of(partition, record.offset() + 1));
      }
    }
  }

  private void reportPartitions() {
    List<Integer> now = reader.assignment().stream().map(Partition::number).sorted().toList();
    if (!now.equals(partitions)) {
      partitions = now;
      LOG.info("reads {} of {} task partitions", now.size(), Topics.TASKS.partitions());
      onAssignment.accept(partitions);
    }
  }

  @Override
  public void close() {
    closed = true;
    reader.wakeup();
  }
}
