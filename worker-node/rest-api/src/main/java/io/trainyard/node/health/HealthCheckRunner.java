package io.trainyard.node.health;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.store.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one health check repeatedly, one run at a time. A check that was UP becomes DEGRADED while
 * its next answer is late, and DOWN only after 6 s: a busy machine or a client that reconnects to
 * another broker is slow, not down. For one thread at a time.
 */
final class HealthCheckRunner {
  /** This is longer than any client here waits for a dead server; see RecordLog.status. */
  private static final Duration DOWN_AFTER = Duration.ofSeconds(6);

  private final HealthCheck check;
  private final LongSupplier nanos;
  private @Nullable Future<Health.Dependency> pending;
  private long startedAt;
  private Health.@Nullable Dependency lastResult;

  HealthCheckRunner(HealthCheck check, LongSupplier nanos) {
    this.check = check;
    this.nanos = nanos;
  }

  /**
   * Starts a check unless the previous one is still running. An answer that arrived late describes
   * the past: it is stored as the last result, and a new check starts.
   */
  void startIfIdle(ExecutorService threads) {
    if (pending != null && pending.isDone()) {
      awaitResult(Duration.ZERO);
    }
    if (pending == null) {
      pending = threads.submit(check.probe());
      startedAt = nanos.getAsLong();
    }
  }

  /** Returns the answer; after the limit, the state that follows from the missing answer. */
  Health.Dependency awaitResult(Duration limit) {
    Future<Health.Dependency> answer = Objects.requireNonNull(pending, "the check was not started");
    try {
      lastResult = answer.get(Math.max(0, limit.toNanos()), TimeUnit.NANOSECONDS);
      pending = null;
      return lastResult;
    } catch (TimeoutException e) {
      return lateResult();
    } catch (ExecutionException e) {
      pending = null;
      Throwable cause = e.getCause() == null ? e : e.getCause();
      lastResult = down("does not answer (" + cause.getMessage() + ")");
      return lastResult;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return down("was not checked to the end");
    }
  }

  private Health.Dependency lateResult() {
    if (lastResult == null || nanos.getAsLong() - startedAt >= DOWN_AFTER.toNanos()) {
      return down("does not answer");
    }
    if (lastResult.status() == Health.State.DOWN) {
      return lastResult;
    }
    CodedReason slow = CodedReason.of(ReasonCode.SERVICE_SLOW, check.name());
    return new Health.Dependency(
        check.name(), Health.State.DEGRADED, null, slow.sentence(), List.of(slow));
  }

  private Health.Dependency down(String what) {
    String why = check.name() + " " + what + ". " + check.impact();
    ReasonCode code = check.outageCode();
    return new Health.Dependency(
        check.name(),
        Health.State.DOWN,
        null,
        why,
        code == null ? null : List.of(CodedReason.of(code)));
  }
}
