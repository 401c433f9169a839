package io.trainyard.node.worker.training;

import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Steering;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.SteerableHyperparameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes requests to start, stop or steer from the worker to the training thread, without ever
 * blocking the worker. It also counts the training thread's steps, from which the worker sees that
 * the attempt makes progress. Thread-safe.
 */
final class TrainingControl {
  private static final Logger LOG = LoggerFactory.getLogger(TrainingControl.class);
  private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

  /** How the training should stop. A later constant overrides an earlier one. */
  enum StopMode {
    NONE,
    AFTER_SAVE,
    IMMEDIATE
  }

  private final BooleanSupplier mayTrain;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final AtomicLong steps = new AtomicLong();
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile StopMode stopMode = StopMode.NONE;
  private volatile boolean started;
  private volatile List<HyperparameterRequest> pendingSteering = List.of();

  /**
   * @param mayTrain suspends the training while it returns false. It is called before every step,
   *     so it must be fast.
   */
  TrainingControl(BooleanSupplier mayTrain) {
    this.mayTrain = mayTrain;
  }

  void begin() {
    change(() -> started = true);
  }

  void stop(StopMode mode) {
    change(() -> stopMode = stopMode.compareTo(mode) > 0 ? stopMode : mode);
  }

  void recheckPermission() {
    change(() -> {});
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  StopMode stopMode() {
    return stopMode;
  }

  void steer(List<Steering> pending) {
    List<HyperparameterRequest> requests = new ArrayList<>();
    for (Steering steering : pending) {
      try {
        requests.add(request(steering));
      } catch (TrainyardException e) {
        LOG.warn("ignored a steering request: {}", e.getMessage());
      }
    }
    pendingSteering = List.copyOf(requests);
  }

  static HyperparameterRequest request(Steering steering) {
    SteerableHyperparameter key = SteerableHyperparameter.valueOf(steering.key().name());
    return new HyperparameterRequest(key, steering.value(), steering.request());
  }

  List<HyperparameterRequest> pendingSteering() {
    return pendingSteering;
  }

  void countStep() {
    steps.incrementAndGet();
  }

  /** Counts a step, waits while the training is suspended, and throws on any stop request. */
  void step() {
    countStep();
    if (isStopRequested()) {
      throw new TrainingStoppedException();
    }
  }

  /**
   * Counts a step, and throws only on an immediate stop. After other stop requests, the finished
   * model is still saved.
   */
  void stepWhileSaving() {
    countStep();
    if (stopMode == StopMode.IMMEDIATE) {
      throw new TrainingStoppedException();
    }
  }

  long steps() {
    return steps.get();
  }

  boolean isWaiting() {
    return waiting.get() > 0;
  }

  /** Waits for {@link #begin}; throws {@link TrainingStoppedException} on a stop request. */
  void awaitBegin() {
    waiting.incrementAndGet();
    try {
      awaitStopOr(() -> started);
    } finally {
      waiting.decrementAndGet();
    }
    if (stopMode != StopMode.NONE) {
      throw new TrainingStoppedException();
    }
  }

  /** Waits while the training is suspended, and then returns whether it should stop. */
  boolean isStopRequested() {
    if (stopMode == StopMode.NONE && !mayTrain.getAsBoolean()) {
      awaitStopOr(mayTrain);
    }
    return stopMode != StopMode.NONE;
  }

  private void awaitStopOr(BooleanSupplier condition) {
    lock.lock();
    try {
      while (stopMode == StopMode.NONE && !condition.getAsBoolean()) {
        changed.awaitUninterruptibly();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Repeats a request until the store responds, and throws {@link TrainingStoppedException} on any
   * stop request.
   */
  <T> T retryUntilStop(Supplier<T> request) {
    return retry(request, StopMode.AFTER_SAVE);
  }

  /**
   * Repeats a request until the store responds, and gives up only on an immediate stop. It is meant
   * for saving.
   */
  <T> T retryUntilImmediateStop(Supplier<T> request) {
    return retry(request, StopMode.IMMEDIATE);
  }

  private <T> T retry(Supplier<T> request, StopMode giveUpAt) {
    waiting.incrementAndGet();
    try {
      while (true) {
        try {
          T response = request.get();
          countStep();
          return response;
        } catch (TrainyardException e) {
          if (e.code().type() != ErrorType.EXTERNAL) {
            throw e;
          }
          LOG.warn("a store is unavailable; trying again: {}", e.getMessage());
        }
        await(RETRY_NANOS, giveUpAt);
      }
    } finally {
      waiting.decrementAndGet();
    }
  }

  private void await(long nanos, StopMode giveUpAt) {
    lock.lock();
    try {
      long left = nanos;
      while (left > 0 && stopMode.compareTo(giveUpAt) < 0) {
        left = changed.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainingStoppedException();
    } finally {
      lock.unlock();
    }
    if (stopMode.compareTo(giveUpAt) >= 0) {
      throw new TrainingStoppedException();
    }
  }
}
