package io.trainyard.faults;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Lets a process run for only about a quarter of the time, until this is closed. */
public final class SlowedProcess implements AutoCloseable {
  private static final int STEP_MILLIS = 100;
  private static final int STEPS = 4;

  private final ProcessHandle process;
  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> steps;
  private final AtomicInteger step = new AtomicInteger();

  SlowedProcess(ClusterProcesses processes, String service) {
    this(processes.process(service));
  }

  public SlowedProcess(ProcessHandle process) {
    this.process = process;
    this.steps = executor.scheduleAtFixedRate(this::next, 0, STEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Freezes the process in the first step of each period, and lets it run in the last one. */
  private void next() {
    int now = step.getAndIncrement();
    if (now % STEPS == 0) {
      ClusterProcesses.freeze(process);
    } else if (now % STEPS == STEPS - 1) {
      resume();
    }
  }

  private void resume() {
    new ClusterProcesses.Frozen(process).close();
  }

  /** How often the process was frozen. Fails if it could no longer be frozen. */
  int pauses() {
    if (steps.isDone()) {
      throw new IllegalStateException("the process is no longer slowed down: " + steps);
    }
    return step.get() / STEPS;
  }

  /** The process runs when this returns, so that the next fault can freeze it. */
  @Override
  public void close() {
    steps.cancel(false);
    CompletableFuture.runAsync(this::resume, executor).join();
    executor.shutdown();
  }
}
