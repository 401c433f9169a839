package io.trainyard.node.helper;

import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.node.helper.adaptive.PartDataset;
import io.trainyard.node.helper.adaptive.TaskExecutor;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.Inbox;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The helper's side of one attempt. It offers help to the owner, does the jobs that the owner
 * posts, and trains the shards that the owner sends, until it is stopped or not needed. {@link
 * #run} executes on the training thread, so that it never competes with this worker's own runs.
 */
public final class HelperSession implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(HelperSession.class);

  /** This is short, because a run that is assigned to this worker must wait for the poll to end. */
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  private static final long OFFER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** The session ends if it has had neither a dataset nor a job for this long. */
  private static final long OFFER_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

  /** The helper still counts as working during a gap of this length between two jobs. */
  private static final long MAX_JOB_GAP_NANOS = Duration.ofSeconds(3).toNanos();

  /** The gap between two shards may be longer, because the owner may be saving a checkpoint. */
  private static final long MAX_SHARD_GAP_NANOS = Duration.ofSeconds(10).toNanos();

  private final RunToHelp run;
  private final String workerId;
  private final WorkerExchange exchange;
  private final HelperTraining.Loader trainingLoader;
  private final PartDataset.Loader partLoader;
  private final PostedJobRunner jobRunner;
  private final LongSupplier nanoTime;
  private final ExchangeKeys keys;
  private final Inbox inbox;
  private long waitingSince;
  private volatile boolean stopped;
  private volatile boolean endedByOutage;
  private volatile @Nullable Long lastWorkAt;
  private long lastOfferAt;

  private PartSchedule.Holding offered = PartSchedule.Holding.UNKNOWN;

  /** A message that has ended a task, and is still to be handled. */
  private @Nullable MessageEnvelope interrupting;

  /** This is null unless the dataset of a run with {@code --workers} is loaded. */
  private volatile @Nullable HelperShardExecutor shardExecutor;

  /** This is null unless the dataset of any other run is opened. */
  private volatile @Nullable TaskExecutor taskExecutor;

  public HelperSession(
      RunToHelp run,
      String workerId,
      WorkerExchange exchange,
      HelperTraining.Loader trainingLoader,
      PartDataset.Loader partLoader,
      PostedJobRunner jobRunner,
      LongSupplier nanoTime) {
    this.run = run;
    this.workerId = workerId;
    this.exchange = exchange;
    this.trainingLoader = trainingLoader;
    this.partLoader = partLoader;
    this.jobRunner = jobRunner;
    this.nanoTime = nanoTime;
    this.keys = new ExchangeKeys(run.runId(), run.attempt());
    this.inbox = exchange.listen(keys.helperInbox(workerId));
    this.waitingSince = nanoTime.getAsLong();
    this.lastOfferAt = waitingSince - OFFER_INTERVAL_NANOS;
  }

  public RunToHelp runToHelp() {
    return run;
  }

  /** Makes {@link #run} return before its next iteration. Any thread may call it. */
  public void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    try {
      while (!stopped && isNeeded()) {
        work();
      }
      leave();
    } catch (HelpStoppedException e) {
      leave();
    } catch (ExchangeException e) {
      endedByOutage = true;
      LOG.debug("Redis fails; this worker offers its help again later", e);
    } catch (IOException | RuntimeException e) {
      // Help is optional, so no fault may end the thread on which this worker's own runs train.
      handleFailure(e);
      leave();
    } finally {
      stopped = true;
      inbox.close();
      unloadDataset();
    }
  }

  private void work() throws IOException {
    if (!hasDataset() && jobRunner.runPostedJobs(this::noteWorkAndCheckStop)) {
      waitingSince = nanoTime.getAsLong();
    }
    if (taskExecutor != null && taskExecutor.canTrain() && !readAnswersAndCheckStop()) {
      taskExecutor.trainNext(this::readAnswersAndCheckStop);
    } else if (interrupting == null) {
      offerHelp();
      interrupting = receive(POLL_TIMEOUT).orElse(null);
    }
    MessageEnvelope message = interrupting;
    interrupting = null;
    if (message != null) {
      handle(message);
    }
  }

  /** Applies new parameters as soon as they arrive, because stale ones make a worse model. */
  private boolean readAnswersAndCheckStop() {
    TaskExecutor executor = Objects.requireNonNull(taskExecutor);
    Optional<MessageEnvelope> next = receive(Duration.ZERO);
    if (next.isPresent()
        && next.get().message() instanceof HelperMessage.TrainTasks request
        && !request.reset()) {
      executor.accept(request, new QuantizedDelta(next.get().payload()));
    } else if (next.isPresent() && !(next.get().message() instanceof HelperMessage.HoldParts)) {
      interrupting = next.get();
    }
    lastOfferAt = nanoTime.getAsLong();
    return noteWorkAndCheckStop() || interrupting != null;
  }

  private Optional<MessageEnvelope> receive(Duration timeout) {
    return inbox
        .poll(timeout)
        .map(packet -> MessageEnvelope.read(exchange, keys.helperInbox(workerId), packet));
  }

  private boolean hasDataset() {
    return shardExecutor != null || taskExecutor != null;
  }

  private void handleFailure(Exception e) {
    endedByOutage =
        e instanceof TrainyardException known && known.code().type() == ErrorType.EXTERNAL;
    if (endedByOutage) {
      LOG.atInfo().log("{} cannot help yet: {}", workerId, e.getMessage());
    } else {
      LOG.atWarn()
          .addKeyValue("runId", run.runId())
          .setCause(e)
          .log("{} cannot help with this run", workerId);
    }
  }

  /** Returns whether the session ended because a service did not respond. */
  boolean endedByOutage() {
    return endedByOutage;
  }

  private void leave() {
    try {
      send(new HelperMessage.Left(workerId));
    } catch (ExchangeException e) {
      LOG.debug("the owner will notice that this helper is silent", e);
    }
  }

  /** Returns whether {@link #run} has returned or will soon do so. */
  public boolean isStopped() {
    return stopped;
  }

  private boolean isNeeded() {
    return hasDataset() || nanoTime.getAsLong() - waitingSince < OFFER_TIMEOUT_NANOS;
  }

  /** A part that has arrived is announced at once. */
  private void offerHelp() {
    PartSchedule.Holding holding =
        taskExecutor == null ? PartSchedule.Holding.UNKNOWN : taskExecutor.holding();
    if (nanoTime.getAsLong() - lastOfferAt >= OFFER_INTERVAL_NANOS || !holding.equals(offered)) {
      offer(holding);
    }
  }

  private void offer(PartSchedule.Holding holding) {
    lastOfferAt = nanoTime.getAsLong();
    offered = holding;
    send(new HelperMessage.Available(workerId, hasDataset(), holding));
  }

  private void handle(MessageEnvelope envelope) throws IOException {
    HelperMessage message = envelope.message();
    if (message instanceof HelperMessage.TrainFixedShard request && shardExecutor != null) {
      shardExecutor.trainFixedShard(request, this::noteWorkAndCheckStop);
    } else if (message instanceof HelperMessage.HoldParts request) {
      holdParts(request);
    } else if (message instanceof HelperMessage.TrainTasks request && taskExecutor != null) {
      taskExecutor.accept(request, new QuantizedDelta(envelope.payload()));
    } else if (message instanceof HelperMessage.Predict request && taskExecutor != null) {
      taskExecutor.predict(request, this::noteWorkAndCheckStop);
    } else if (message instanceof HelperMessage.UnloadDataset) {
      unloadDataset();
      waitingSince = nanoTime.getAsLong();
    } else if (message instanceof HelperMessage.LoadDataset request && shardExecutor == null) {
      loadDataset(request.shuffleWindow());
      offer(PartSchedule.Holding.UNKNOWN);
    }
  }

  private void loadDataset(int shuffleWindow) {
    shardExecutor =
        new HelperShardExecutor(
            trainingLoader.load(run, shuffleWindow, this::noteWorkAndCheckStop),
            workerId,
            exchange,
            keys);
  }

  private void holdParts(HelperMessage.HoldParts request) {
    if (taskExecutor == null) {
      PartDataset data = partLoader.open(run, request.partSize(), this::noteWorkAndCheckStop);
      taskExecutor = new TaskExecutor(run, data, request.partSize(), workerId, exchange, nanoTime);
    }
    taskExecutor.hold(request);
  }

  private boolean noteWorkAndCheckStop() {
    if (lastWorkAt == null) {
      LOG.atInfo()
          .addKeyValue("runId", run.runId())
          .addKeyValue("attempt", run.attempt())
          .log("{} helps with this run", workerId);
    }
    lastWorkAt = nanoTime.getAsLong();
    return stopped;
  }

  /**
   * Returns whether this worker has recently worked on a shard or a job. A loaded dataset is not
   * enough, because the owner may send no shard. Any thread may call it.
   */
  boolean isWorking() {
    Long last = lastWorkAt;
    long maxGap = hasDataset() ? MAX_SHARD_GAP_NANOS : MAX_JOB_GAP_NANOS;
    return !stopped && last != null && nanoTime.getAsLong() - last < maxGap;
  }

  private void send(HelperMessage message) {
    exchange.push(keys.ownerInbox(), message.encode());
  }

  private void unloadDataset() {
    if (shardExecutor != null) {
      shardExecutor.close();
      shardExecutor = null;
    }
    if (taskExecutor != null) {
      taskExecutor.close();
      taskExecutor = null;
    }
  }
}
