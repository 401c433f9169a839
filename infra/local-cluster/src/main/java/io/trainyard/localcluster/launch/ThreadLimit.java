package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The most threads that compute at a time on this computer. */
public record ThreadLimit(int threads) {
  /** The nodes inherit it from the supervisor. */
  public static final String VARIABLE = "TRAINYARD_THREADS";

  private static final int MAX_THREADS = 1024;

  public ThreadLimit {
    if (threads < 1 || threads > MAX_THREADS) {
      throw new LocalClusterException(
          "A computer can have 1 to " + MAX_THREADS + " threads, not " + threads + ".");
    }
  }

  public static Optional<ThreadLimit> savedIn(TrainyardHome home) throws IOException {
    Path file = home.threadLimitFile();
    String text = Files.exists(file) ? Files.readString(file).strip() : "";
    return text.matches("[1-9]\\d{0,2}")
        ? Optional.of(new ThreadLimit(Integer.parseInt(text)))
        : Optional.empty();
  }

  /** Saves the limit for all later starts that do not name one. */
  public void saveIn(TrainyardHome home) throws IOException {
    PrivateFile.write(home.threadLimitFile(), threads + "\n");
  }

  /** The limit of nodes that inherit this environment. */
  public static ThreadLimit of(Map<String, String> environment) {
    String text = environment.getOrDefault(VARIABLE, "").strip();
    if (text.isEmpty()) {
      return new ThreadLimit(Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()));
    }
    try {
      return new ThreadLimit(Integer.parseInt(text));
    } catch (NumberFormatException e) {
      throw new LocalClusterException(VARIABLE + " must be a whole number, not " + text + ".", e);
    }
  }
}
