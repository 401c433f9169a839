package io.trainyard.node.helper;

import io.trainyard.node.config.JoinedWorkers;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the owner of a run find out on which computers its helpers are. Only the training thread
 * uses it.
 */
public final class ComputerNames {
  private static final Logger LOG = LoggerFactory.getLogger(ComputerNames.class);

  /**
   * The name must be stored again and again, because values in the exchange expire after a minute.
   */
  private static final long ANNOUNCE_INTERVAL_NANOS = Duration.ofSeconds(20).toNanos();

  private final WorkerExchange exchange;
  private final String worker;
  private final String computer;
  private @Nullable Long announcedAt;

  public ComputerNames(WorkerExchange exchange, String worker, String computer) {
    this.exchange = exchange;
    this.worker = worker;
    this.computer = computer;
  }

  /** Stores the name of this helper's computer, unless it did so recently. */
  public void announce(long nanoTime) {
    if (announcedAt == null || nanoTime - announcedAt > ANNOUNCE_INTERVAL_NANOS) {
      exchange.put(ExchangeKeys.computerOf(worker), computer.getBytes(StandardCharsets.UTF_8));
      announcedAt = nanoTime;
    }
  }

  /** Returns whether this computer has joined the cluster of another one. */
  public boolean isJoinedComputer() {
    return JoinedWorkers.include(worker, computer);
  }

  public String of(String workerId) {
    try {
      return workerId.equals(worker)
          ? computer
          : exchange
              .get(ExchangeKeys.computerOf(workerId))
              .map(name -> new String(name, StandardCharsets.UTF_8))
              .orElseGet(() -> guessComputer(workerId));
    } catch (ExchangeException e) {
      LOG.debug("the computer of {} stays unknown", workerId, e);
      return guessComputer(workerId);
    }
  }

  /**
   * Guesses the computer of a worker that has announced none, such as the owner of another run that
   * did a shared job. Worker ids on one computer differ only in their final number.
   */
  private String guessComputer(String workerId) {
    return workerId.replaceFirst("\\d+$", "").equals(worker.replaceFirst("\\d+$", ""))
        ? computer
        : workerId;
  }
}
