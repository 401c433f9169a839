package io.trainyard.node.helper;

import java.util.List;
import java.util.Optional;

/**
 * Pieces of a run's work that any worker can do, in any order. Each job stores its result, and
 * doing it twice does no harm. Jobs with the same name have the same result, also in different
 * runs. For the training thread.
 */
public interface SharedJobs extends AutoCloseable {
  /** False for a job that a worker of another version has named. */
  boolean contains(String job);

  /** The worker whose result of the job is stored; empty if there is none. */
  Optional<String> doneBy(String job);

  /**
   * Loads what the jobs need, unless it is loaded.
   *
   * @param keepAlive called several times a second; throws to stop
   */
  void prepare(Runnable keepAlive);

  /**
   * Gets what these jobs will read, so that {@link #run} does not wait for the network. A helper
   * calls this, {@link #contains} and {@link #doneBy} on another thread, also while other jobs run.
   */
  default void prefetch(List<String> jobs) {}

  /** The same for jobs that take about equally long. */
  default String kindOf(String job) {
    return "";
  }

  /** How many jobs this worker takes at a time, after {@link #prepare}. */
  default int parallelism() {
    return 1;
  }

  /**
   * Does jobs and stores their results.
   *
   * @param keepAlive called about every second; throws to stop
   */
  void run(List<String> jobs, Runnable keepAlive);

  /** Frees what {@link #prepare} has loaded. */
  @Override
  void close();
}
