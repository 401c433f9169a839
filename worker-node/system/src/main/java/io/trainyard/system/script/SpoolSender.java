package io.trainyard.system.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes a spool to the master. Batches and files have a thread each, so that an upload delays
 * neither the charts nor the heartbeats. Thread-safe.
 */
final class SpoolSender implements AutoCloseable {
  /** More often than the master needs it, because only a receipt tells of a cancel. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(2);

  private static final int MAX_NOTICES = 50;

  static final String OUTAGE = "The run's reports wait on this computer: ";

  private interface Step {
    /** Returns whether more can be sent at once. */
    boolean send() throws IOException;
  }

  private final Set<String> noticed = ConcurrentHashMap.newKeySet();
  private final Set<String> failing = ConcurrentHashMap.newKeySet();
  private final CountDownLatch delivered = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Spool spool;
  private final ScriptSink sink;
  private volatile Consumer<String> log = line -> {};
  private volatile @Nullable ScriptEnd end;
  private volatile @Nullable ScriptEnd presumed;

  /** The script has ended its training, but may still add to it. */
  private volatile @Nullable ScriptEnd concluded;

  private final AtomicBoolean started = new AtomicBoolean();
  private boolean endSent;
  private volatile long contact = System.nanoTime();
  private long reported = System.nanoTime() - HEARTBEAT.toNanos();
  private long singlyUpTo;
  private RunLabels sentLabels = RunLabels.NONE;

  SpoolSender(Spool spool, ScriptSink sink) {
    this.spool = spool;
    this.sink = sink;
  }

  void start(Runnable cut, Consumer<String> lines, Runnable cancelled) {
    if (started.getAndSet(true)) {
      return;
    }
    log = lines;
    repeat("script-batches", 50, () -> report(cancelled));
    repeat("script-files", 100, this::upload);
    repeat(
        "script-spool",
        250,
        () -> {
          cut.run();
          return false;
        });
  }

  private void repeat(String name, long pauseMillis, Step step) {
    Runnable loop =
        () -> {
          try {
            long pause = 0;
            while (!closed.await(pause, TimeUnit.MILLISECONDS) && delivered.getCount() > 0) {
              pause = attempt(name, step, pauseMillis, pause);
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    DaemonThreads.start(name, loop);
  }

  /** Returns the next pause. */
  private long attempt(String name, Step step, long usual, long last) {
    try {
      boolean more = step.send();
      failing.remove(name);
      return more ? 0 : usual;
    } catch (IOException | RuntimeException e) {
      failing.add(name);
      if (closed.getCount() > 0 && noticed.add("outage")) {
        sink.notice(Words.safe(OUTAGE + e.getMessage()));
      }
      return Math.min(HEARTBEAT.toMillis(), 2 * last + usual);
    }
  }

  private boolean report(Runnable cancelled) throws IOException {
    // The end is read first, because all that comes before it is in the spool by then.
    ScriptEnd known = end;
    ScriptEnd told = known == null ? concluded : known;
    ScriptEnd last = spool.isEmpty() ? told : null;
    List<ScriptBatch> batches = spool.oldest();
    boolean quiet = endSent ? known == null : last == null;
    if (batches.isEmpty() && quiet && System.nanoTime() - reported < HEARTBEAT.toNanos()) {
      return false;
    }
    sendLabels();
    if (batches.isEmpty() && last != null) {
      sendEnd(last, known != null);
      return false;
    }
    endSent = false;
    boolean singly = !batches.isEmpty() && batches.get(0).sequence() <= singlyUpTo;
    return send(singly ? batches.subList(0, 1) : batches, cancelled);
  }

  private void sendLabels() throws IOException {
    RunLabels labels = spool.read("labels", RunLabels.class).orElse(sentLabels);
    if (!labels.equals(sentLabels)) {
      refusable(
          "the name and the tags",
          () -> sink.label(new ScriptTraining(1, labels.name(), labels.tags(), labels.project())));
      sentLabels = labels;
    }
  }

  /** After late batches, the end is sent again, so that the master sums them up. */
  private void sendEnd(ScriptEnd last, boolean forGood) {
    if (!endSent) {
      refusable("the end", () -> sink.end(last));
      endSent = true;
    }
    reported = System.nanoTime();
    if (forGood) {
      delivered.countDown();
    }
  }

  /**
   * The batches of a refused report are sent again one by one, so that only the faulty are lost.
   */
  private boolean send(List<ScriptBatch> batches, Runnable cancelled) throws IOException {
    long sent = batches.isEmpty() ? 0 : batches.getLast().sequence();
    AtomicLong stored = new AtomicLong(-1);
    refusable(
        "a report",
        () -> {
          ScriptReceipt receipt = sink.report(new ScriptReport(batches, null));
          stored.set(Math.min(sent, receipt.sequence()));
          receipt.notices().forEach(this::notice);
          if (receipt.state() == RunState.CANCELLED && concluded == null) {
            cancelled.run();
          }
        });
    reported = System.nanoTime();
    if (stored.get() < 0) {
      singlyUpTo = Math.max(singlyUpTo, sent);
      stored.set(batches.size() == 1 ? sent : 0);
    }
    spool.removeUpTo(stored.get());
    return sent > 0 && stored.get() == sent;
  }

  private boolean upload() throws IOException {
    Spool.KeptFile file = spool.nextFile().orElse(null);
    if (file != null) {
      Path content = Path.of(file.path());
      if (!refusable(file.name(), () -> sink.storeFile(file.name(), content))) {
        sink.refused(file.name(), content);
      }
      spool.remove(file);
    }
    return file != null;
  }

  /**
   * Returns false after a refusal, which is printed and not retried, unless a new token or role can
   * end it. A full disk counts as a refusal.
   */
  private boolean refusable(String what, Runnable request) {
    boolean accepted = true;
    try {
      request.run();
    } catch (TrainyardException e) {
      int status = e.code().status();
      if (Set.of(401, 403, 429).contains(status)
          || (status >= 500 && e.code() != ErrorCode.INSUFFICIENT_STORAGE)) {
        throw e;
      }
      notice("Trainyard has refused " + what + ": " + e.getMessage());
      accepted = false;
    }
    if (!failing.contains("script-files")) {
      contact = System.nanoTime();
    }
    return accepted;
  }

  void notice(String sentence) {
    if (noticed.size() < MAX_NOTICES && noticed.add(sentence)) {
      say(sentence);
    }
  }

  void say(String sentence) {
    sink.notice(Words.safe(sentence));
    log.accept("trainyard: " + sentence);
  }

  /** Notes how the run ends if this process is killed. An end that the script has told stays. */
  synchronized void presume(ScriptEnd last) {
    if (concluded == null) {
      presumed = last;
      try {
        spool.write("end", last);
      } catch (IOException e) {
        notice(Spool.failure(e));
      }
    }
  }

  Optional<ScriptEnd> presumed() {
    return Optional.ofNullable(presumed);
  }

  /** Ends the run after what is in the spool, but keeps sending what is added later. */
  synchronized void conclude(ScriptEnd last) {
    presume(last);
    concluded = presumed;
  }

  /** Nothing is added to the spool after this. */
  void end(ScriptEnd last) {
    presume(last);
    contact = System.nanoTime();
    end = last;
  }

  /** Returns false if the master has been away for too long, and the rest stays in the spool. */
  boolean await(Supplier<Duration> patience) throws InterruptedException {
    while (!delivered.await(100, TimeUnit.MILLISECONDS)) {
      if (closed.getCount() == 0
          || Duration.ofNanos(System.nanoTime() - contact).compareTo(patience.get()) > 0) {
        return false;
      }
    }
    close();
    return true;
  }

  @Override
  public synchronized void close() {
    if (closed.getCount() > 0) {
      closed.countDown();
      try {
        spool.close(delivered.getCount() == 0);
      } catch (IOException e) {
        notice(Spool.failure(e));
      }
    }
  }
}
