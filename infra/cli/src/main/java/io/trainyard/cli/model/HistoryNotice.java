package io.trainyard.cli.model;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.model.ModelView;
import java.util.stream.Stream;

/** Warns before the history that a forecast contains reaches other people. */
public final class HistoryNotice {
  private HistoryNotice() {}

  /** Prints one line on standard error if any of the models is a forecast. */
  public static void print(TerminalOutput terminal, Stream<ModelView> models) {
    if (models
        .map(ModelView::estimate)
        .anyMatch(estimate -> estimate != null && estimate.span() != null)) {
      terminal.notice(Sentences.PLAIN.get("model.containsHistory"));
    }
  }
}
