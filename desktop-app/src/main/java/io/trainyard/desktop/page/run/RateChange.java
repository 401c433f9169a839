package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The latest change of the learning rate of a run. */
record RateChange(double from, double to) {
  /** Returns nothing if the rate is the submitted one, or the run ended without diverging. */
  static Optional<RateChange> undoable(RunView run) {
    if (run.steering().isEmpty()) {
      return Optional.empty();
    }
    List<Double> rates = new ArrayList<>(List.of(run.training().hyperparameters().learningRate()));
    run.steering().stream()
        .filter(steering -> steering.key() == SteerKey.LEARNING_RATE)
        .forEach(steering -> undoOrAdd(rates, steering.value()));
    return rates.size() > 1 && (!run.state().isTerminal() || hasDiverged(run))
        ? Optional.of(new RateChange(rates.get(rates.size() - 2), rates.getLast()))
        : Optional.empty();
  }

  /** A return to an earlier rate has undone the changes after it. */
  private static void undoOrAdd(List<Double> rates, double rate) {
    int earlier = rates.indexOf(rate);
    if (earlier >= 0) {
      rates.subList(earlier, rates.size()).clear();
    }
    rates.add(rate);
  }

  /** Whether the run diverged after it had stored a network, from which it can be continued. */
  static boolean hasDiverged(RunView run) {
    RunError error = run.error();
    return error != null && error.code().equals("DIVERGED") && run.checkpoint() != null;
  }
}
