package io.trainyard.tools.bench;

import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.client.stream.StreamListener;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.telemetry.Metric;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Records when the events of a run's live stream arrive. A metric from before the connection is
 * history: it counts for the accuracies, not for the delays. Thread-safe.
 */
final class RunTimingListener implements StreamListener {
  private final Clock clock;
  private final LongSupplier nanos;
  private final CompletableFuture<Long> running = new CompletableFuture<>();
  private final List<Double> delays = new ArrayList<>();
  private final TreeMap<Integer, Double> accuracies = new TreeMap<>();
  private double bestImagesPerSecond;
  private Instant connected = Instant.MAX;
  private int attempt;

  RunTimingListener(Clock clock, LongSupplier nanos) {
    this.clock = clock;
    this.nanos = nanos;
  }

  @Override
  public void on(StreamEvent event) {
    Instant now = clock.instant();
    if (event instanceof StreamEvent.Connected) {
      connected(now);
    } else if (event instanceof StreamEvent.Change change) {
      changed(change.change());
    } else if (event instanceof StreamEvent.Point point) {
      point(point.metric(), now);
    } else if (event instanceof StreamEvent.Refused refused) {
      running.completeExceptionally(refused.why());
    }
  }

  /** The monotonic time at which RUNNING arrived; fails if the run ends first. */
  CompletableFuture<Long> running() {
    return running;
  }

  /** Milliseconds from the measurement of each live metric to its arrival. */
  synchronized List<Double> delays() {
    return List.copyOf(delays);
  }

  /** Validation accuracy after each epoch of the last attempt, 0 to 1. */
  synchronized List<Double> accuracies() {
    return List.copyOf(accuracies.values());
  }

  /** The speed of the fastest epoch of all attempts; 0 before the first. */
  synchronized double bestImagesPerSecond() {
    return bestImagesPerSecond;
  }

  private synchronized void connected(Instant now) {
    connected = now;
  }

  private void changed(RunChange change) {
    if (change.state() == RunState.RUNNING) {
      running.complete(nanos.getAsLong());
    } else if (change.state().isTerminal()) {
      String message = "Run " + change.runId() + " is " + change.state() + ": " + change.reason();
      running.completeExceptionally(new TrainyardException(ErrorCode.INTERNAL, message));
    }
  }

  private synchronized void point(Metric metric, Instant now) {
    if (metric.attempt() > attempt) {
      attempt = metric.attempt();
      accuracies.clear();
    }
    if (metric.at().isAfter(connected)) {
      delays.add(Duration.between(metric.at(), now).toNanos() / 1e6);
    }
    if (metric instanceof Metric.Epoch epoch && metric.attempt() == attempt) {
      bestImagesPerSecond = Math.max(bestImagesPerSecond, epoch.imagesPerSecond());
      Double accuracy = epoch.validationAccuracy();
      if (accuracy != null) {
        accuracies.put(epoch.epoch(), accuracy);
      }
    }
  }
}
