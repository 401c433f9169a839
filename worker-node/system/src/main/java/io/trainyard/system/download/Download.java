package io.trainyard.system.download;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A file to download, and how to recognise it.
 *
 * @param target where it goes once it has passed the check
 * @param minBytes a body that ends before this size has broken off
 */
public record Download(URI from, Path target, long minBytes, long maxBytes, Check check) {
  /** Compares a file with the pinned hash. */
  @FunctionalInterface
  public interface Check {
    boolean passes(Path file) throws IOException;
  }

  /** Receives the bytes so far, and the size of the file or 0 if the server does not state it. */
  @FunctionalInterface
  public interface Progress {
    void received(long bytes, long of);

    /** A try has failed, and the next one follows after the pause. */
    default void waiting(long bytes, Duration pause, DownloadException why) {}
  }

  /** Where the bytes are until they are complete. It has the ending of the target. */
  public static Path partOf(Path target) {
    return target.resolveSibling("partial-" + target.getFileName());
  }

  Path part() {
    return partOf(target);
  }
}
