package io.trainyard.node.helper;

import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Helps with one attempt until it is stopped: does the jobs that the attempt's owner posts, and
 * learns the shares that it sends. {@link #run} belongs to the training thread, so that it never
 * competes with a run of this worker.
 */
public final class HelperSession implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(HelperSession.class);

  /** Short, because a run that this worker gets has to wait for it. */
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  private static final long OFFER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long OFFER_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

  /** Bridges the pauses between the jobs of a run. */
  private static final long MAX_JOB_GAP_NANOS = Duration.ofSeconds(3).toNanos();

  /** Bridges the owner's other work between two shares, such as a checkpoint. */
  private static final long MAX_SHARD_GAP_NANOS = Duration.ofSeconds(10).toNanos();

  private final RunToHelp run;
  private final String workerId;
  private final WorkerExchange exchange;
  private final HelperTraining.Loader trainingLoader;
  private final PostedJobRunner jobRunner;
  private final LongSupplier nanoTime;
  private final ExchangeKeys keys;
  private long waitingSince;
  private volatile boolean stopped;
  private volatile boolean endedByOutage;
  private volatile @Nullable Long lastWorkAt;
  private long lastOfferAt;
  private volatile @Nullable ShardHelper shardHelper;

  public HelperSession(
      RunToHelp run,
      String workerId,
      WorkerExchange exchange,
      HelperTraining.Loader trainingLoader,
      PostedJobRunner jobRunner,
      LongSupplier nanoTime) {
    this.run = run;
    this.workerId = workerId;
    this.exchange = exchange;
    this.trainingLoader = trainingLoader;
    this.jobRunner = jobRunner;
    this.nanoTime = nanoTime;
    this.keys = new ExchangeKeys(run.runId(), run.attempt());
    this.waitingSince = nanoTime.getAsLong();
    this.lastOfferAt = waitingSince - OFFER_INTERVAL_NANOS;
  }

  public RunToHelp runToHelp() {
    return run;
  }

  /** Ends {@link #run} before its next iteration. Any thread may call. */
  public void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    try {
      while (!stopped && isNeeded()) {
        if (shardHelper == null && jobRunner.runPostedJobs(this::noteWorkAndCheckStop)) {
          waitingSince = nanoTime.getAsLong();
        }
        offerHelp();
        Optional<MessageEnvelope> message =
            MessageEnvelope.receive(exchange, keys.helperInbox(workerId), POLL_TIMEOUT);
        if (message.isPresent()) {
          handle(message.get());
        }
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
      unloadDataset();
    }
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

  /** Whether it has ended because a service did not answer. */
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

  /** Whether {@link #run} has returned or will do so soon. */
  public boolean isStopped() {
    return stopped;
  }

  /** An owner that can use this helper answers its first offer. */
  private boolean isNeeded() {
    return shardHelper != null || nanoTime.getAsLong() - waitingSince < OFFER_TIMEOUT_NANOS;
  }

  private void offerHelp() {
    long now = nanoTime.getAsLong();
    if (now - lastOfferAt >= OFFER_INTERVAL_NANOS) {
      lastOfferAt = now;
      send(new HelperMessage.Available(workerId, shardHelper != null));
    }
  }

  private void handle(MessageEnvelope envelope) throws IOException {
    HelperMessage message = envelope.message();
    if (message instanceof HelperMessage.TrainFixedShard request && shardHelper != null) {
      shardHelper.trainFixedShard(request, this::noteWorkAndCheckStop);
    } else if (message instanceof HelperMessage.TrainAdaptiveShard request && shardHelper != null) {
      shardHelper.trainAdaptiveShard(
          request, new QuantizedDelta(envelope.payload()), this::noteWorkAndCheckStop);
    } else if (message instanceof HelperMessage.Predict request && shardHelper != null) {
      shardHelper.predict(request, this::noteWorkAndCheckStop);
    } else if (message instanceof HelperMessage.UnloadDataset) {
      unloadDataset();
      waitingSince = nanoTime.getAsLong();
    } else if (message instanceof HelperMessage.LoadDataset request && shardHelper == null) {
      loadDataset(request.shuffleWindow());
      send(new HelperMessage.Available(workerId, shardHelper != null));
    }
  }

  private void loadDataset(int shuffleWindow) {
    shardHelper =
        new ShardHelper(
            trainingLoader.load(run, shuffleWindow, this::noteWorkAndCheckStop),
            workerId,
            exchange,
            keys,
            nanoTime);
  }

  /** Notes that this worker does something for the run, and returns whether it should stop. */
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
   * Whether it has just worked on a share or a job. To have loaded the dataset is not enough,
   * because the owner may give it no share. Any thread may call.
   */
  boolean isWorking() {
    Long last = lastWorkAt;
    long maxGap = shardHelper == null ? MAX_JOB_GAP_NANOS : MAX_SHARD_GAP_NANOS;
    return !stopped && last != null && nanoTime.getAsLong() - last < maxGap;
  }

  private void send(HelperMessage message) {
    exchange.push(keys.ownerInbox(), message.encode());
  }

  private void unloadDataset() {
    if (shardHelper != null) {
      shardHelper.close();
      shardHelper = null;
    }
  }
}
