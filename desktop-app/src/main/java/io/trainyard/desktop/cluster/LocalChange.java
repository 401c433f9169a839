package io.trainyard.desktop.cluster;

import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.system.download.Download;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Work on this computer that stops Trainyard, which the window shows like a start.
 *
 * @param title translated
 * @param then runs on the JavaFX thread when Trainyard is ready again
 */
public record LocalChange(String title, Work work, Runnable then) {
  @FunctionalInterface
  public interface Work {
    /** Does the work, which blocks, and returns what to start afterwards. */
    SupervisorOptions run(Download.Progress progress) throws IOException, InterruptedException;
  }

  /** Returns a change whose work, such as a restore, is not repeated when the start is retried. */
  public LocalChange once() {
    AtomicReference<@Nullable SupervisorOptions> next = new AtomicReference<>();
    return new LocalChange(
        title,
        progress -> {
          SupervisorOptions known = next.get();
          SupervisorOptions options = known == null ? work.run(progress) : known;
          next.set(options);
          return options;
        },
        then);
  }
}
