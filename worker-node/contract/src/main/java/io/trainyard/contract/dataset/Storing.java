package io.trainyard.contract.dataset;

import java.util.Locale;

/**
 * Progress of a dataset that the master is storing now.
 *
 * @param done progress of the step: bytes of one file downloaded, or items stored
 * @param total 0 while it is not known
 */
public record Storing(String name, Step step, long done, long total) {
  private static final double MEGA = 1e6;

  public enum Step {
    /** Finds the files or reads the upload. */
    READING,
    /** Downloads a file from a mirror. */
    FETCHING,
    /** Compresses and stores the items. */
    STORING
  }

  /** The progress as readable text. */
  public String words() {
    return switch (step) {
      case READING -> "reading its files";
      case FETCHING ->
          total == 0
              ? megabytes(done) + " MB of a file fetched"
              : megabytes(done) + " of " + megabytes(total) + " MB of a file fetched";
      case STORING -> String.format(Locale.ROOT, "%,d of %,d items", done, total);
    };
  }

  private static String megabytes(long bytes) {
    return String.format(Locale.ROOT, "%.1f", bytes / MEGA);
  }
}
