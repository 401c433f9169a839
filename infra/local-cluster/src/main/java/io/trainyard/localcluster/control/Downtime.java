package io.trainyard.localcluster.control;

import io.trainyard.localcluster.NothingChangedException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.running.LocalCluster;
import io.trainyard.localcluster.storage.Job;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import io.trainyard.system.file.LockFile;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps a home stopped while its files change or are copied, and keeps other commands from starting
 * it. It records how far it has come, for {@link InterruptedWork}. For one thread.
 */
public final class Downtime implements AutoCloseable {
  private final TrainyardHome home;
  private final Runnable stopping;
  private final Consumer<String> notes;
  private final InterruptedWork interrupted;
  private final LockFile starts;
  private DowntimeFile state = DowntimeFile.withoutJob(null);

  /**
   * Waits for its turn, and stops nothing yet.
   *
   * @param stopping is called before the stop, if anything runs
   * @param notes receives sentences about earlier work that was interrupted, and about scripts that
   *     end
   */
  public Downtime(TrainyardHome home, Runnable stopping, Consumer<String> notes)
      throws IOException, InterruptedException {
    this.home = home;
    this.stopping = stopping;
    this.notes = notes;
    this.interrupted = new InterruptedWork(home, notes);
    this.starts = home.lockAgainstStarts();
  }

  /** Returns when all services have stopped. This is for work that needs no rollback. */
  public void stop() throws IOException, InterruptedException {
    takeOver();
    shutDown();
  }

  /** Returns once the job is finished. After a failure or an interrupt, the job is undone. */
  public void run(Job job) throws IOException, InterruptedException {
    takeOver();
    try {
      for (Job.Step step : steps(job)) {
        step.run();
      }
    } catch (IOException e) {
      if (!endEarly(job)) {
        throw new NothingChangedException(
            "The " + job.commit().description() + " has failed (" + e + ").", e);
      }
    } catch (InterruptedException | RuntimeException e) {
      if (!endEarly(job)) {
        throw e;
      }
    }
  }

  List<Job.Step> steps(Job job) {
    List<Job.Step> steps = new ArrayList<>();
    steps.add(() -> record(state.with(job.commit(), false)));
    steps.add(job.whileRunning());
    steps.add(this::shutDown);
    steps.addAll(job.whileStopped());
    steps.add(() -> record(state.with(job.commit(), true)));
    steps.addAll(job.commit().finish(home));
    steps.add(() -> DowntimeFile.withoutJob(state.restart()).write(home));
    return steps;
  }

  /** Returns whether the job was finished all the same. An interrupt must not cancel this. */
  private boolean endEarly(Job job) throws InterruptedException {
    boolean cancelled = Thread.interrupted();
    try {
      return interrupted.end(state, job.commit()).finished();
    } finally {
      if (cancelled) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Takes over the duty to restart Trainyard from a process that was interrupted. */
  private void takeOver() throws IOException, InterruptedException {
    state = DowntimeFile.withoutJob(interrupted.settle().orElse(null));
  }

  /** Sets the field first, because a write that fails may still have replaced the file. */
  private void record(DowntimeFile next) throws IOException {
    state = next;
    next.write(home);
  }

  private void shutDown() throws IOException, InterruptedException {
    SupervisorClient supervisor = new SupervisorClient(home);
    Optional<LocalClusterStatus> running = afterStart(supervisor);
    if (running.isPresent()) {
      record(state.with(Restart.like(running.get())));
    }
    LocalClusterShutdown end = new LocalClusterShutdown(supervisor);
    if (end.isNeeded()) {
      stopping.run();
      new RunningScripts(home).stopNotice().ifPresent(notes);
      end.shutDown();
    }
    LocalCluster.cleanUp(home);
  }

  /** Waits for a start or a move that another command has begun, which a stop would cancel. */
  private static Optional<LocalClusterStatus> afterStart(SupervisorClient supervisor)
      throws IOException, InterruptedException {
    StatusWatch watch = supervisor.watch();
    Optional<LocalClusterStatus> now = supervisor.status();
    while (now.filter(Downtime::isStarting).isPresent()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      now = watch.next(Duration.ofSeconds(1));
    }
    return now.filter(status -> status.phase().isAlive());
  }

  private static boolean isStarting(LocalClusterStatus status) {
    return status.move().isPresent() || status.phase() == LocalClusterPhase.STARTING;
  }

  /** Returns empty if nothing was stopped. */
  public Optional<SupervisorOptions> likeBefore() {
    return Optional.ofNullable(state.restart()).map(restart -> restart.options(home));
  }

  @Override
  public void close() throws IOException {
    starts.close();
  }
}
