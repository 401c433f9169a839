package io.trainyard.node.worker;

import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The decisions of one worker process: claims attempts, controls the current one and sends
 * heartbeats. It does no I/O and starts no threads: everything runs on the timer's thread, and any
 * thread may call its methods. It ends the process when a newer one of the same worker has started.
 */
public final class WorkerCore {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerCore.class);
  private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);

  private final WorkerContext context;
  private final WorkerDependencies dependencies;
  private final Owner owner;
  private final String address;
  private final WorkerExecutor executor;
  private final HeartbeatScheduler heartbeats;
  private final Slot slot;
  private final TaskClaimer taskClaimer;
  private final FurtherRanks furtherRanks;
  private final CompletableFuture<Void> shutdownDone = new CompletableFuture<>();
  private volatile List<Integer> partitions = List.of();

  private volatile boolean shuttingDown;

  /**
   * Appends WorkerStarted; the result completes when that is applied. The journal must have been
   * replayed before.
   *
   * @param address the URL of this worker's REST API
   * @param pid the process id, as the supervisor knows it
   */
  public static CompletableFuture<WorkerCore> announce(
      WorkerDependencies dependencies, String workerId, String address, long pid) {
    WorkerContext context = WorkerContext.start(dependencies);
    JournalEventAppender appender = context.appender();
    WorkerStarted started = new WorkerStarted(workerId, address, pid);
    CompletableFuture<RunRegistry> applied = new CompletableFuture<>();
    context.executor().execute(() -> appender.append(started, registry -> true, applied::complete));
    return applied.thenApply(registry -> {
      Owner owner = new Owner(workerId, registry.incarnation(workerId).orElseThrow());
      return new WorkerCore(context, owner, address);
    });
  }

  private WorkerCore(WorkerContext context, Owner owner, String address) {
    this.context = context;
    this.dependencies = context.dependencies();
    this.executor = context.executor();
    this.owner = owner;
    this.address = address;
    this.heartbeats = new HeartbeatScheduler(executor, dependencies.heartbeats(), this::heartbeat);
    this.slot = new Slot(this::slotChanged);
    this.taskClaimer = new TaskClaimer(context, owner, slot, this::startAttempt);
    this.furtherRanks = new FurtherRanks(context, owner, slot);
    dependencies
        .journal()
        .listen((entry, decision, registry) -> executor.execute(() -> registryChanged(registry)));
  }

  /** Starts the heartbeats; no run is accepted before {@link #open}. */
  public void start() {
    heartbeats.start();
    executor.executeEvery(TICK_INTERVAL, this::tick);
    executor.execute(() -> registryChanged(dependencies.journal().registry()));
  }

  /** Accepts runs; call it when the engine is warm. */
  public void open() {
    slot.open();
    LOG.atInfo().addKeyValue("workerId", owner.workerId()).log("ready for runs");
  }

  /** Completes when the journal has decided about the task; then its offset may be committed. */
  public CompletableFuture<Void> offer(Task task) {
    return taskClaimer.offer(task);
  }

  /** The consumer group has assigned other partitions of the tasks topic to this worker. */
  public void partitionsChanged(List<Integer> newPartitions) {
    partitions = List.copyOf(newPartitions);
    heartbeats.sendNow();
  }

  /** Another process has joined the consumer group under this worker's id. */
  public void fenced() {
    dependencies.processExit().exit("another process uses this worker's id");
  }

  /**
   * Accepts no more runs, saves a checkpoint and hands over the current run.
   *
   * @return completes when the slot is empty and the last heartbeat was sent
   */
  public CompletableFuture<Void> shutDown() {
    shuttingDown = true;
    slot.close();
    executor.execute(() -> {
      slot.attempt().ifPresent(attempt -> attempt.stop(StopReason.SHUTDOWN));
      furtherRanks.session().ifPresent(TrainingSession::saveAndStop);
      completeShutdown();
    });
    return shutdownDone;
  }

  public Owner owner() {
    return owner;
  }

  WorkerView status() {
    TrainingBackend backend = dependencies.backend();
    return new WorkerView(
        "UP",
        owner.workerId(),
        address,
        backend.device(),
        1,
        slot.freeSlots(),
        partitions,
        dependencies.clock().instant(),
        progress().orElse(null),
        backend.helpedRun().orElse(null),
        null);
  }

  public int freeSlots() {
    return slot.freeSlots();
  }

  public Optional<RunProgress> progress() {
    return slot.attempt()
        .map(AttemptController::progress)
        .or(() -> furtherRanks.session().map(TrainingSession::progress));
  }

  /** Number of events not applied yet at the last known journal end. */
  public long journalLag() {
    return context.availability().lag();
  }

  public long suspendedSeconds() {
    return context.suspendedSeconds().get();
  }

  /** Returns whether the brokers answer and all events are applied. */
  public boolean hasJournal() {
    return context.availability().isAvailable(executor.nanoTime());
  }

  private void registryChanged(RunRegistry registry) {
    if (registry.incarnation(owner.workerId()).orElse(-1) > owner.incarnation()) {
      dependencies.processExit().exit("a newer process of " + owner.workerId() + " has started");
      return;
    }
    slot.attempt().ifPresent(attempt -> attempt.registryChanged(registry));
    furtherRanks.update(registry);
    helpIfFree(registry);
  }

  /** A free worker helps another one; a new run of its own ends that. */
  private void helpIfFree(RunRegistry registry) {
    boolean free = slot.freeSlots() > 0 && hasJournal();
    TrainingBackend backend = dependencies.backend();
    backend.help(current ->
        free
            ? RunToHelp.choose(registry, owner.workerId(), backend::neighbourWorksFor, current)
            : Optional.empty());
  }

  private void tick() {
    furtherRanks.update(dependencies.journal().registry());
    furtherRanks.session().ifPresent(TrainingSession::recheckPermission);
    helpIfFree(dependencies.journal().registry());
    if (dependencies.journal().needsUpgrade() && slot.isOpen()) {
      LOG.error("UPGRADE NEEDED: accepting no more runs");
      slot.close();
      slot.attempt().ifPresent(attempt -> attempt.stop(StopReason.SHUTDOWN));
      heartbeats.sendNow();
    }
    slot.attempt().ifPresent(AttemptController::tick);
  }

  private void startAttempt(Task task) {
    RunRegistry registry = dependencies.journal().registry();
    AttemptOwnership ownership = new AttemptOwnership(task.runId(), task.attempt(), owner);
    if (!ownership.isOwner(registry)) {
      dependencies.backend().release();
      slot.release();
      return;
    }
    Run run = registry.find(task.runId()).orElseThrow();
    AttemptSpec attemptSpec = AttemptSpec.of(task, run, new Ancestors(registry).failuresOf(run));
    AttemptController attempt =
        new AttemptController(context, attemptSpec, ownership, slot::release);
    slot.setAttempt(attempt);
    attempt.registryChanged(registry);
    if (!slot.isOpen()) {
      attempt.stop(StopReason.SHUTDOWN);
    }
    heartbeats.sendNow();
  }

  private void slotChanged() {
    heartbeats.sendNow();
    completeShutdown();
  }

  private void completeShutdown() {
    if (shuttingDown && slot.isEmpty()) {
      heartbeats.sendLast(() -> shutdownDone.complete(null));
    }
  }

  private Heartbeat.OfWorker heartbeat() {
    return new Heartbeat.OfWorker(
        owner,
        dependencies.journal().registry().offset(),
        address,
        dependencies.backend().device(),
        1,
        slot.freeSlots(),
        partitions,
        progress().stream().toList(),
        slot.undecidedClaims(),
        !hasJournal(),
        (shuttingDown && slot.isEmpty()) ? true : null,
        dependencies.clock().instant(),
        /* computer= */ null,
        dependencies.backend().helpedRun().orElse(null));
  }
}
