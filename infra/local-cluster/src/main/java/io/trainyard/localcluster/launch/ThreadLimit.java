package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.LocalClusterException;
import java.util.Map;

/** The most threads that compute at a time on this computer. */
public record ThreadLimit(int threads) {
  /** The nodes inherit it from the supervisor. */
  public static final String VARIABLE = "TRAINYARD_THREADS";

  private static final int MOST = 1024;

  public ThreadLimit {
    if (threads < 1 || threads > MOST) {
      throw new LocalClusterException(
          "A computer can have 1 to " + MOST + " threads, not " + threads + ".");
    }
  }

  /** The limit of nodes that inherit this environment. */
  public static ThreadLimit of(Map<String, String> environment) {
    String text = environment.getOrDefault(VARIABLE, "").strip();
    if (text.isEmpty()) {
      return new ThreadLimit(Math.min(MOST, Runtime.getRuntime().availableProcessors()));
    }
    try {
      return new ThreadLimit(Integer.parseInt(text));
    } catch (NumberFormatException e) {
      throw new LocalClusterException(VARIABLE + " must be a whole number, not " + text + ".", e);
    }
  }
}
