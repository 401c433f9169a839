package io.trainyard.node.jobs;

import java.util.List;
import java.util.Optional;

/**
 * Pieces of a run's work that any worker can do, in any order. Each job stores its result, and
 * running it twice does no harm. Jobs with the same name have the same result, even in different
 * runs. The training thread calls the methods, except as noted at {@link #prefetch}.
 */
public interface SharedJobs extends AutoCloseable {
  /** Returns false for an unknown job, which a worker of another version may have posted. */
  boolean contains(String job);

  /** Returns the worker whose result of the job is stored, or empty if there is no result yet. */
  Optional<String> doneBy(String job);

  /**
   * Loads what the jobs need, unless it is already loaded.
   *
   * @param keepAlive must be called several times a second; it renews claims, and throws to stop
   *     the work
   */
  void prepare(Runnable keepAlive);

  /**
   * Fetches the input of these jobs, so that {@link #run} does not wait for the link. A helper
   * calls this method, {@link #contains} and {@link #doneBy} on a background thread, even while
   * other jobs run.
   */
  default void prefetch(List<String> jobs) {}

  /** Returns a key that is the same for jobs that take about equally long. */
  default String kindOf(String job) {
    return "";
  }

  /** Returns how many jobs this worker runs at a time. It is valid after {@link #prepare}. */
  default int parallelism() {
    return 1;
  }

  /**
   * Runs jobs and stores their results.
   *
   * @param keepAlive must be called about once a second; it renews claims, and throws to stop the
   *     work
   */
  void run(List<String> jobs, Runnable keepAlive);

  /** Frees what {@link #prepare} has loaded. */
  @Override
  void close();
}
