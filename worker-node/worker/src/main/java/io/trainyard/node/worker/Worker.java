package io.trainyard.node.worker;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.node.messaging.LogJournal;
import io.trainyard.node.messaging.RecordSender;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.time.SystemScheduler;
import io.trainyard.node.worker.WorkerDependencies.HeartbeatSender;
import io.trainyard.node.worker.WorkerDependencies.ProcessExit;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One worker process: connects {@link WorkerCore} with the log and threads. */
public final class Worker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final Duration HEARTBEAT_DELIVERY_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(13);

  private final SystemScheduler timer;
  private final RecordSender sender;
  private final WorkerCore core;
  private final TaskConsumer taskConsumer;

  /**
   * Appends WorkerStarted to the journal and waits until it is applied.
   *
   * @param address the URL of this worker's REST API
   * @param computer the name of this computer, if it is known
   * @param processExit ends the process when a newer one has started or a training does not stop
   */
  public static Worker announce(
      String workerId,
      String address,
      Optional<String> computer,
      Supplier<Computer.@Nullable Load> load,
      RecordLog log,
      LogJournal journal,
      TrainingBackend backend,
      Clock clock,
      ProcessExit processExit,
      MeterRegistry meters) {
    SystemScheduler timer = new SystemScheduler("worker");
    RecordSender sender = new RecordSender(log, "heartbeat", HEARTBEAT_DELIVERY_TIMEOUT);
    HeartbeatSender heartbeats =
        heartbeat -> sender.send(Partition.HEARTBEATS, heartbeat.owner().workerId(), heartbeat);
    WorkerDependencies dependencies =
        new WorkerDependencies(
            journal,
            timer,
            computer
                .<HeartbeatSender>map(
                    name -> new ComputerHeartbeatSender(heartbeats, name, load, backend))
                .orElse(heartbeats),
            backend,
            clock,
            processExit);
    WorkerCore core =
        WorkerCore.announce(dependencies, workerId, address, ProcessHandle.current().pid()).join();
    registerMeters(core, meters);
    return new Worker(timer, sender, core, log);
  }

  private Worker(SystemScheduler timer, RecordSender sender, WorkerCore core, RecordLog log) {
    this.timer = timer;
    this.sender = sender;
    this.core = core;

    this.taskConsumer =
        new TaskConsumer(
            log, core.owner().workerId(), core::offer, core::partitionsChanged, core::fenced);
  }

  private static void registerMeters(WorkerCore core, MeterRegistry meters) {
    Gauge.builder(MetricNames.JOURNAL_LAG, core, WorkerCore::journalLag).register(meters);
    Gauge.builder(MetricNames.JOURNAL_REACHED, core, c -> c.hasJournal() ? 1 : 0).register(meters);
    FunctionCounter.builder(MetricNames.RUN_SUSPENDED, core, WorkerCore::suspendedSeconds)
        .register(meters);
  }

  /** Starts to read tasks; no run is accepted before {@link #open}. */
  public void start() {
    taskConsumer.start();
    core.start();
  }

  /** Accepts runs; call it when the engine is warm. */
  public void open() {
    core.open();
  }

  /** Never blocks. */
  public WorkerView status() {
    return core.status();
  }

  /** Saves a checkpoint, hands over the current run within 13 s, and leaves the group. */
  @Override
  public void close() {
    try {
      core.shutDown().get(HAND_OVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.warn("the run did not stop in time; the master will mark the attempt as lost");
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    taskConsumer.close();
    timer.close();
    sender.close();
  }
}
