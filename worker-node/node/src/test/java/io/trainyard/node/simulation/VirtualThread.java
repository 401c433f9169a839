package io.trainyard.node.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The training thread of a simulated process, for production code that blocks. It is a real thread,
 * but it runs only while the simulation waits for it. So a seed always gives the same events.
 */
public final class VirtualThread implements Executor {
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "simulated-training");
        thread.setDaemon(true);
        return thread;
      });

  private final VirtualProcess process;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final Semaphore turn = new Semaphore(0);
  private final Semaphore yielded = new Semaphore(0);
  private @Nullable Throwable failure;
  private boolean busy;
  private boolean waiting;
  private boolean awaiting;
  private long waits;

  /** Ends a thread whose process was killed. */
  private static final class ProcessKilledError extends Error {
    private static final long serialVersionUID = 1L;
  }

  public VirtualThread(VirtualProcess process) {
    this.process = process;
    process.onKill(this::end);
  }

  /** Runs a task after all earlier ones. It may block. */
  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (!busy) {
      busy = true;
      process.after(Duration.ZERO, this::runTasks);
    }
  }

  /** Runs a task that does not block as soon as all earlier ones have ended. */
  void whenFree(Runnable task) {
    if (busy) {
      tasks.add(task);
    } else {
      task.run();
    }
  }

  boolean isBusy() {
    return busy;
  }

  private void runTasks() {
    THREADS.execute(() -> {
      turn.acquireUninterruptibly();
      try {
        while (!tasks.isEmpty()) {
          tasks.remove().run();
        }
      } catch (ProcessKilledError e) {
        tasks.clear();
      } catch (RuntimeException | Error e) {
        failure = e;
      }
      busy = false;
      yielded.release();
    });
    giveTurn();
  }

  /** Lets the thread run until it waits or has nothing to do. */
  private void giveTurn() {
    waiting = false;
    turn.release();
    yielded.acquireUninterruptibly();
    if (failure != null) {
      throw new IllegalStateException("a simulated thread failed", failure);
    }
  }

  /** Blocks this thread in virtual time. */
  public void sleep(Duration time) {
    sleep(time, false);
  }

  /** Blocks this thread until {@link #wake}, but not longer than the given time. */
  public void await(Duration time) {
    sleep(time, true);
  }

  private void sleep(Duration time, boolean untilWoken) {
    long wait = ++waits;
    awaiting = untilWoken;
    process.after(time, () -> endWait(wait));
    requireProcess();
    waiting = true;
    yielded.release();
    turn.acquireUninterruptibly();
    requireProcess();
  }

  /** Ends {@link #await}, if this thread is in it. */
  public void wake() {
    if (awaiting) {
      long wait = waits;
      process.run(() -> endWait(wait));
    }
  }

  private void endWait(long wait) {
    if (waiting && wait == waits) {
      giveTurn();
    }
  }

  /** Ends the calling thread if its process was killed. */
  public void requireProcess() {
    if (!process.isAlive()) {
      throw new ProcessKilledError();
    }
  }

  private void end() {
    tasks.clear();
    if (waiting) {
      giveTurn();
    }
  }
}
