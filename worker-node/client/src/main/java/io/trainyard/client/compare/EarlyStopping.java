package io.trainyard.client.compare;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import org.jspecify.annotations.Nullable;

/** Recognises runs that stopped because their validation score no longer improved. */
public final class EarlyStopping {
  private EarlyStopping() {}

  /** The epoch after which a run stopped early; null if it has not. */
  public static @Nullable Integer epochOf(RunView run) {
    RunResult result = run.result();
    long patience = run.hyperparameters().get(HyperparameterCatalog.PATIENCE, run.model());
    return result != null && patience > 0 && result.epochs() < plannedEpochs(run)
        ? result.epochs()
        : null;
  }

  /**
   * The number of epochs that a run was to learn in the end. An epoch that begins while a request
   * for fewer epochs is on its way still counts, because the run finishes it.
   */
  public static int plannedEpochs(RunView run) {
    return Math.max(run.begunEpochs(), requestedEpochs(run));
  }

  private static int requestedEpochs(RunView run) {
    return run.steering().stream()
        .filter(steering -> steering.key() == SteerKey.EPOCHS && steering.applied())
        .map(Steering::value)
        .reduce((earlier, later) -> later)
        .map(Double::intValue)
        .orElse(run.hyperparameters().epochs());
  }
}
