package io.trainyard.localcluster.storage;

import java.io.IOException;
import java.util.List;

/**
 * A backup or a restore, which a {@code Downtime} runs.
 *
 * @param whileRunning does all that it can before Trainyard stops, so that it fails early
 * @param whileStopped the steps up to the commit
 */
public record Job(Step whileRunning, List<Step> whileStopped, Commit commit) {
  /** One step of a job. The process may be killed before or after any step. */
  public interface Step {
    void run() throws IOException, InterruptedException;
  }
}
