package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.stream.RunChange;
import io.trainyard.contract.run.RunState;
import org.jspecify.annotations.Nullable;

/** Formats the attempt and the first iteration of a run that starts again. */
public final class RestartedAttemptText {
  private RestartedAttemptText() {}

  /**
   * Such as {@code " (attempt 2, from iteration 430)"}. Empty for a first attempt that starts at
   * the beginning, and for all states except RUNNING.
   */
  public static String of(RunChange change) {
    Long from = change.resumedFrom();
    boolean first = change.attempt() <= 1;
    if (change.state() != RunState.RUNNING || (first && (from == null || from == 0))) {
      return "";
    }
    String attempt = first ? "" : "attempt " + change.attempt();
    return " (" + attempt + (first || from == null ? "" : ", ") + from(from) + ")";
  }

  private static String from(@Nullable Long iteration) {
    if (iteration == null) {
      return "";
    }
    return iteration == 0
        ? "from the beginning"
        : "from iteration " + QuantityFormat.count(iteration);
  }
}
