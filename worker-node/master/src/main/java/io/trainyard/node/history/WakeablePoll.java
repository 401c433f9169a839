package io.trainyard.node.history;

import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A poll that other threads can end early. {@link LogReader#wakeup} alone could also hit the
 * reader's next call, such as the commit of records that it has already handed out.
 */
final class WakeablePoll {
  private final LogReader reader;
  private boolean polling;
  private boolean woken;

  WakeablePoll(LogReader reader) {
    this.reader = reader;
  }

  /** Reads the timeout after enabling {@link #wake}, so that no waiting request is missed. */
  List<LogRecord> poll(Supplier<Duration> timeout) {
    List<LogRecord> records = new ArrayList<>();
    begin();
    try {
      // A wakeup that has come too late for one poll ends the next one at once.
      do {
        records.addAll(reader.poll(timeout.get()));
      } while (!endUnlessWoken());
    } catch (LogException.Interrupted e) {
      if (!endIfWoken()) {
        throw e;
      }
    }
    return records;
  }

  /** Does nothing between two polls. */
  synchronized void wake() {
    if (polling && !woken) {
      woken = true;
      reader.wakeup();
    }
  }

  private synchronized void begin() {
    polling = true;
  }

  private synchronized boolean endUnlessWoken() {
    polling = woken;
    return !woken;
  }

  private synchronized boolean endIfWoken() {
    boolean was = woken;
    polling = false;
    woken = false;
    return was;
  }
}
