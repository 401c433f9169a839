package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.client.stream.RunChange;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunState;
import org.jspecify.annotations.Nullable;

public final class RunText {
  private RunText() {}

  /** Returns a text such as {@code RUNNING: runs on worker-1}, or only {@code SUCCEEDED}. */
  public static String state(RunState state, @Nullable String reason, Style style) {
    String word = style.state(state);
    if (reason == null || reason.isEmpty() || onlyRepeats(state, reason)) {
      return word;
    }
    return word + ": " + Words.safe(reason);
  }

  /** Events of the live stream have no code that tells who has cancelled a run. */
  private static boolean onlyRepeats(RunState state, String reason) {
    return state == RunState.SUCCEEDED || reason.equals(PlainRunReasons.CANCELLED);
  }

  /**
   * Returns a text such as {@code " (attempt 2, from iteration 430)"}. Empty for a first attempt
   * that starts at the beginning, and for all states except RUNNING.
   */
  public static String restart(RunChange change) {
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
