package io.trainyard.cli.run;

import io.trainyard.cli.text.Style;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunState;
import org.jspecify.annotations.Nullable;

/** Formats the state of a run with its reason. */
public final class RunStateText {
  private RunStateText() {}

  /** Such as {@code RUNNING: runs on worker-1}, or only {@code SUCCEEDED}. */
  public static String of(RunState state, @Nullable String reason, Style style) {
    if (reason == null || reason.isEmpty() || onlyRepeats(state, reason)) {
      return style.state(state);
    }
    return style.state(state) + ": " + Words.safe(reason);
  }

  /** Events of the live stream have no code that tells who has cancelled a run. */
  private static boolean onlyRepeats(RunState state, String reason) {
    return state == RunState.SUCCEEDED || reason.equals(PlainRunReasons.CANCELLED);
  }
}
