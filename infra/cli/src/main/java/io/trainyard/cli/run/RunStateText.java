package io.trainyard.cli.run;

import io.trainyard.cli.text.Style;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunState;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats the state of a run with its reason. */
public final class RunStateText {
  /** Reasons that only repeat the state. */
  private static final Set<String> REDUNDANT =
      Set.of(PlainRunReasons.SUCCEEDED, PlainRunReasons.CANCELLED);

  private RunStateText() {}

  /** Such as {@code RUNNING: runs on worker-1}, or only {@code SUCCEEDED}. */
  public static String of(RunState state, @Nullable String reason, Style style) {
    if (reason == null || reason.isEmpty() || REDUNDANT.contains(reason)) {
      return style.state(state);
    }
    return style.state(state) + ": " + Words.safe(reason);
  }
}
