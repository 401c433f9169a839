package io.trainyard.node.simulation;

import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A process in virtual time. While it is suspended, its tasks wait and its clock continues, as
 * after SIGSTOP. A killed process does nothing any more.
 */
public final class VirtualProcess implements MonotonicTimer {
  private final String name;
  private final VirtualTime time;
  private final Deque<Runnable> deferred = new ArrayDeque<>();
  private Runnable onKill = () -> {};
  private boolean alive = true;
  private boolean stopped;

  public VirtualProcess(String name, VirtualTime time) {
    this.name = name;
    this.time = time;
  }

  public String name() {
    return name;
  }

  public VirtualTime time() {
    return time;
  }

  public boolean isAlive() {
    return alive;
  }

  public boolean isSuspended() {
    return stopped;
  }

  /** Kills the process, as kill -9 does. */
  public void kill() {
    alive = false;
    deferred.clear();
    onKill.run();
  }

  /** Runs the task when the process is killed. */
  void onKill(Runnable task) {
    onKill = task;
  }

  /** Suspends the process, as SIGSTOP does. */
  public void suspend() {
    stopped = true;
  }

  /** Resumes the process, as SIGCONT does. All tasks that became due run now, in order. */
  public void resume() {
    stopped = false;
    while (!stopped && alive && !deferred.isEmpty()) {
      deferred.remove().run();
    }
  }

  @Override
  public long nanoTime() {
    return time.now();
  }

  @Override
  public void after(Duration delay, Runnable task) {
    time.after(delay, () -> run(task));
  }

  /** Runs a task of this process: now, or when it resumes; never if it was killed. */
  public void run(Runnable task) {
    if (!alive) {
      return;
    }
    if (stopped || !deferred.isEmpty()) {
      deferred.add(task);
    } else {
      task.run();
    }
  }
}
