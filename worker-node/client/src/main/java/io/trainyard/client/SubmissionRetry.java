package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.client.http.Timer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Sends a submission again until its outcome is known. The idempotency key prevents a second run.
 * Gives up after waiting about 8 s in total between the attempts.
 */
record SubmissionRetry(Calls calls, Timer timer) {
  private static final List<Duration> RETRY_DELAYS =
      List.of(
          Duration.ofMillis(250),
          Duration.ofMillis(500),
          Duration.ofSeconds(1),
          Duration.ofSeconds(2),
          Duration.ofSeconds(4));

  /** Sends any request that creates a run. */
  <T> T send(Call once, String key, Class<T> type) {
    Call call = once.header("Idempotency-Key", key);
    boolean mayHaveArrived = false;
    for (Duration pause : RETRY_DELAYS) {
      try {
        return calls.json(call, type);
      } catch (TrainyardException e) {
        mayHaveArrived |= e.code() == ErrorCode.OUTCOME_UNKNOWN;
        if (Thread.currentThread().isInterrupted() || !isWorthAnotherTry(e, mayHaveArrived)) {
          throw e;
        }
        pause(pause, e);
      }
    }
    return calls.json(call, type);
  }

  /** If no master answers, a retry makes sense only if an earlier try may have reached one. */
  private static boolean isWorthAnotherTry(TrainyardException e, boolean mayHaveArrived) {
    return switch (e.code()) {
      case OUTCOME_UNKNOWN, NOT_READY -> true;
      case MASTER_UNAVAILABLE -> mayHaveArrived;
      default -> false;
    };
  }

  /** Waits; an interruption ends the submission with the failure at hand. */
  void pause(Duration pause, TrainyardException failure) {
    CompletableFuture<Void> passed = timer.after(pause);
    try {
      passed.get();
    } catch (InterruptedException e) {
      passed.cancel(false);
      Thread.currentThread().interrupt();
      failure.addSuppressed(e);
      throw failure;
    } catch (ExecutionException e) {
      throw new IllegalStateException("the timer failed", e.getCause());
    }
  }
}
