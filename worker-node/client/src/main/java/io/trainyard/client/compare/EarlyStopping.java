package io.trainyard.client.compare;

import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import org.jspecify.annotations.Nullable;

/** Recognises runs that stopped because their validation score no longer improved. */
public final class EarlyStopping {
  private EarlyStopping() {}

  /** Returns the epoch after which a run stopped early, or null if it has not. */
  public static @Nullable Integer epochOf(RunView run) {
    RunResult result = run.result();
    return result != null && TrainingSentences.stoppedEarly(run) ? result.epochs() : null;
  }
}
