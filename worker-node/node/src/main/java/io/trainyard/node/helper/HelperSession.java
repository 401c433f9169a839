package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.LearningNetwork;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.parallel.AveragedNumbers;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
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

  private final RunToHelp run;
  private final String workerId;
  private final WorkerExchange exchange;
  private final HelperTraining.Loader trainings;
  private final JobHelp jobs;
  private final LongSupplier nanoTime;
  private final ExchangeKeys keys;
  private long waitingSince;
  private volatile boolean stopped;
  private volatile @Nullable Long lastWork;
  private long lastOffer;
  private volatile @Nullable HelperTraining training;

  public HelperSession(
      RunToHelp run,
      String workerId,
      WorkerExchange exchange,
      HelperTraining.Loader trainings,
      JobHelp jobs,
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
        if (training == null && jobs.workOffJobs(this::workStep)) {
          waitingSince = nanoTime.getAsLong();
        }
        offerHelp();
        Optional<byte[]> job = exchange.pop(keys.helper(workerId), JOB_WAIT);
        if (job.isPresent()) {
          handle(HelperMessage.decode(job.get()));
        }
      }
      leave();
    } catch (HelpStoppedException e) {
      leave();
    } catch (ExchangeException e) {
      LOG.debug("Redis fails; this worker offers its help again later", e);
    } catch (IOException | RuntimeException e) {
      // Help is optional, so no fault may end the thread on which this worker's own runs train.
      LOG.atWarn()
          .addKeyValue("runId", run.runId())
          .setCause(e)
          .log("{} cannot help with this run", workerId);
      leave();
    } finally {
      close();
    }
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

  private void handle(HelperMessage job) throws IOException {
    if (job instanceof HelperMessage.Learn learn) {
      learn(learn);
    } else if (job instanceof HelperMessage.Prepare prepare && training == null) {
      prepare(prepare.window());
      send(new HelperMessage.Available(workerId, training != null));
    }
  }

  private void prepare(int window) {
    training = trainings.load(run, window, this::workStep);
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

  /** Whether it learns shares, or has just done a job. Any thread may call. */
  boolean isWorking() {
    Long last = lastWork;
    return !stopped
        && (training != null || (last != null && nanoTime.getAsLong() - last < WORK_PAUSE_NANOS));
  }

  private void learn(HelperMessage.Learn job) throws IOException {
    if (training == null || !fetchStart(job, training.network())) {
      return;
    }
    Optional<double[]> losses = training.learner().learn(job.round(), job.share(), () -> stopped);
    if (losses.isPresent()) {
      storeResult(job, training.network().liveState());
      send(new HelperMessage.Learned(workerId, job.number(), job.share(), losses.get()));
    }
  }

  /**
   * Returns false if the round is over, or Redis has evicted a part of its network. The network is
   * then a mixture until the next round replaces it.
   */
  private boolean fetchStart(HelperMessage.Learn job, LearningNetwork network) {
    NetworkState live = network.liveState();
    FloatArray parameters = live.parameters();
    FloatArray moments = live.updater();
    boolean complete =
        keys.parameters(job.number(), parameters.length()).fetch(exchange, parameters::put)
            && keys.moments(job.number(), moments.length()).fetch(exchange, moments::put);
    if (complete) {
      network.restore(
          new NetworkState(parameters, moments, job.iteration(), job.round().epoch() - 1));
    }
    return complete;
  }

  private void storeResult(HelperMessage.Learn job, NetworkState learned) {
    int parameters = learned.parameters().length();
    int moments = learned.updater().length();
    AveragedNumbers result = new AveragedNumbers(learned);
    if ((long) result.length() * job.round().shares() + moments > StoredArray.MOST_FLOATS) {
      // Redis has no room for both. A helper that has not read the start by now is late anyway.
      StoredArray.delete(
          exchange,
          Stream.of(
              keys.parameters(job.number(), parameters), keys.moments(job.number(), moments)));
    }
    keys.result(job.number(), job.share(), result.length()).store(exchange, result::get);
  }

  private void send(HelperMessage message) {
    exchange.push(keys.owner(), message.encode());
  }

  private void close() {
    stopped = true;
    if (training != null) {
      training.release().run();
    }
  }
}
