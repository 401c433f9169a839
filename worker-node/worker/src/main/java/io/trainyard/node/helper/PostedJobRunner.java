package io.trainyard.node.helper;

import io.trainyard.node.jobs.SharedJobs;
import java.util.function.BooleanSupplier;

/** Runs the {@link SharedJobs} of another worker's attempt. Only the training thread uses it. */
@FunctionalInterface
public interface PostedJobRunner {
  /**
   * Runs jobs for as long as the owner posts any, and returns whether there were some.
   *
   * @throws HelpStoppedException if it is stopped meanwhile
   */
  boolean runPostedJobs(BooleanSupplier stopped);
}
