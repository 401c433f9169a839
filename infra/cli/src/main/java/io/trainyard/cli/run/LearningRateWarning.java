package io.trainyard.cli.run;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.run.Hyperparameters;

/** Warns about a learning rate with which training usually diverges. It is still used. */
public final class LearningRateWarning {
  private LearningRateWarning() {}

  public static void print(double learningRate, TerminalOutput output) {
    if (Hyperparameters.usuallyDiverges(learningRate)) {
      output.notice(
          "Warning: training usually diverges with a learning rate above 1. Usual values are 0.0001"
              + " to 0.01.");
    }
  }
}
