package io.trainyard.localcluster.doctor;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The libraries of the system that the control center needs to open a window on Linux. */
public final class WindowLibraries {
  private static final Pattern LIBRARY = Pattern.compile("(lib[\\w.+-]+\\.so[.\\d]*): cannot open");

  /** JavaFX does not say which library it has not found. */
  private static final String NO_GTK = "glass GTK library";

  private WindowLibraries() {}

  /**
   * The missing library; empty if the start failed for another reason.
   *
   * @param failure the message or the output of the failed start
   */
  public static Optional<String> missing(String failure) {
    Matcher library = LIBRARY.matcher(failure);
    if (library.find()) {
      return Optional.of(library.group(1));
    }
    return failure.contains(NO_GTK) ? Optional.of("GTK 3") : Optional.empty();
  }
}
