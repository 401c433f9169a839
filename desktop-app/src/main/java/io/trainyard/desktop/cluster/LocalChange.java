package io.trainyard.desktop.cluster;

import io.trainyard.contract.download.Download;
import io.trainyard.localcluster.control.SupervisorOptions;
import java.io.IOException;

/**
 * Work on this computer that stops Trainyard, which the window shows like a start.
 *
 * @param title translated
 * @param then runs on the JavaFX thread when Trainyard is ready again
 */
public record LocalChange(String title, Work work, Runnable then) {
  /** Blocking. */
  @FunctionalInterface
  public interface Work {
    /** Returns what to start afterwards. */
    SupervisorOptions run(Download.Progress progress) throws IOException, InterruptedException;
  }
}
