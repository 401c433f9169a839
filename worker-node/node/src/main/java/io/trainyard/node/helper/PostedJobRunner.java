package io.trainyard.node.helper;

import java.util.function.BooleanSupplier;

/** What a free worker does for a run beside learning shares. For the training thread. */
@FunctionalInterface
public interface PostedJobRunner {
  /**
   * Does jobs as long as the run's owner posts any, and returns whether it had posted some.
   *
   * @throws HelpStoppedException if stopped meanwhile
   */
  boolean runPostedJobs(BooleanSupplier stopped);
}
