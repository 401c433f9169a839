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
  private static final Duration JOB_WAIT = Duration.ofMillis(100);

  private static final long OFFER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long ANSWER_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

  /** Bridges the pauses between the jobs of a run. */
  private static final long WORK_PAUSE_NANOS = Duration.ofSeconds(3).toNanos();

  /** Bridges the owner's other work between two shares, such as a checkpoint. */
  private static final long SHARE_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

  private final RunToHelp run;
  private final String workerId;
  private final WorkerExchange exchange;
  private final HelperTraining.Loader trainings;
  private final PostedJobRunner jobs;
  private final LongSupplier nanoTime;
  private final ExchangeKeys keys;
  private long waitingSince;
  private volatile boolean stopped;
  private volatile boolean cutOff;
  private volatile @Nullable Long lastWork;
  private long lastOffer;
  private volatile @Nullable ShardHelper training;

  public HelperSession(
      RunToHelp run,
      String workerId,
      WorkerExchange exchange,
      HelperTraining.Loader trainings,
      PostedJobRunner jobs,
      LongSupplier nanoTime) {
    this.run = run;
    this.workerId = workerId;
    this.exchange = exchange;
    this.trainings = trainings;
    this.jobs = jobs;
    this.nanoTime = nanoTime;
    this.keys = new ExchangeKeys(run.runId(), run.attempt());
    this.waitingSince = nanoTime.getAsLong();
    this.lastOffer = waitingSince - OFFER_INTERVAL_NANOS;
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
        if (training == null && jobs.runPostedJobs(this::workStep)) {
          waitingSince = nanoTime.getAsLong();
        }
        offerHelp();
        Optional<MessageEnvelope> job =
            MessageEnvelope.receive(exchange, keys.helperInbox(workerId), JOB_WAIT);
        if (job.isPresent()) {
          handle(job.get());
        }
      }
      leave();
    } catch (HelpStoppedException e) {
      leave();
    } catch (ExchangeException e) {
      cutOff = true;
      LOG.debug("Redis fails; this worker offers its help again later", e);
    } catch (IOException | RuntimeException e) {
      // Help is optional, so no fault may end the thread on which this worker's own runs train.
      failed(e);
      leave();
    } finally {
      stopped = true;
      release();
    }
  }

  private void failed(Exception e) {
    cutOff = e instanceof TrainyardException known && known.code().type() == ErrorType.EXTERNAL;
    if (cutOff) {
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
    return cutOff;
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
    return training != null || nanoTime.getAsLong() - waitingSince < ANSWER_TIMEOUT_NANOS;
  }

  private void offerHelp() {
    long now = nanoTime.getAsLong();
    if (now - lastOffer >= OFFER_INTERVAL_NANOS) {
      lastOffer = now;
      send(new HelperMessage.Available(workerId, training != null));
    }
  }

  private void handle(MessageEnvelope parcel) throws IOException {
    HelperMessage job = parcel.message();
    if (job instanceof HelperMessage.TrainFixedShard learn && training != null) {
      training.trainFixedShard(learn, this::workStep);
    } else if (job instanceof HelperMessage.TrainAdaptiveShard learn && training != null) {
      training.trainAdaptiveShard(learn, new QuantizedDelta(parcel.payload()), this::workStep);
    } else if (job instanceof HelperMessage.Predict answer && training != null) {
      training.predict(answer, this::workStep);
    } else if (job instanceof HelperMessage.UnloadDataset) {
      release();
      waitingSince = nanoTime.getAsLong();
    } else if (job instanceof HelperMessage.LoadDataset prepare && training == null) {
      prepare(prepare.shuffleWindow());
      send(new HelperMessage.Available(workerId, training != null));
    }
  }

  private void prepare(int window) {
    training =
        new ShardHelper(
            trainings.load(run, window, this::workStep), workerId, exchange, keys, nanoTime);
  }

  /** Notes that this worker does something for the run, and returns whether it should stop. */
  private boolean workStep() {
    if (lastWork == null) {
      LOG.atInfo()
          .addKeyValue("runId", run.runId())
          .addKeyValue("attempt", run.attempt())
          .log("{} helps with this run", workerId);
    }
    lastWork = nanoTime.getAsLong();
    return stopped;
  }

  /**
   * Whether it has just worked on a share or a job. To have loaded the dataset is not enough,
   * because the owner may give it no share. Any thread may call.
   */
  boolean isWorking() {
    Long last = lastWork;
    long pause = training == null ? WORK_PAUSE_NANOS : SHARE_PAUSE_NANOS;
    return !stopped && last != null && nanoTime.getAsLong() - last < pause;
  }

  private void send(HelperMessage message) {
    exchange.push(keys.ownerInbox(), message.encode());
  }

  private void release() {
    if (training != null) {
      training.close();
      training = null;
    }
  }
}
