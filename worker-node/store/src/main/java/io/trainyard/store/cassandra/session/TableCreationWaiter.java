package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.metadata.schema.SchemaChangeListenerBase;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Wakes threads that wait for tables when a table is created. Safe for use by any thread. */
public final class TableCreationWaiter extends SchemaChangeListenerBase {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  @Override
  public void onTableCreated(TableMetadata table) {
    wakeThreads();
  }

  @Override
  public void close() {
    wakeThreads();
  }

  private void wakeThreads() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the condition holds; returns false after the timeout or an interrupt. */
  public boolean await(BooleanSupplier condition, Duration timeout) {
    long left = timeout.toNanos();
    lock.lock();
    try {
      while (!condition.getAsBoolean()) {
        if (left <= 0) {
          return false;
        }
        // Checks again each second, as the event may get lost.
        long step = Math.min(left, TimeUnit.SECONDS.toNanos(1));
        left -= step - Math.max(0, changed.awaitNanos(step));
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      lock.unlock();
    }
  }
}
