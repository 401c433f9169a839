package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.metadata.schema.SchemaChangeListenerBase;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Wakes threads that wait for tables when a table is created. Safe for use by any thread. */
public final class TableCreationWaiter extends SchemaChangeListenerBase {
  @Override
  public synchronized void onTableCreated(TableMetadata table) {
    notifyAll();
  }

  @Override
  public synchronized void close() {
    notifyAll();
  }

  /** Waits until the condition holds; returns false after the timeout or an interrupt. */
  public synchronized boolean await(BooleanSupplier condition, Duration timeout) {
    long left = timeout.toNanos();
    try {
      while (!condition.getAsBoolean()) {
        if (left <= 0) {
          return false;
        }
        // Checks again each second, as the event may get lost.
        long step = Math.min(left, TimeUnit.SECONDS.toNanos(1));
        long began = System.nanoTime();
        TimeUnit.NANOSECONDS.timedWait(this, step);
        left -= Math.min(step, System.nanoTime() - began);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
