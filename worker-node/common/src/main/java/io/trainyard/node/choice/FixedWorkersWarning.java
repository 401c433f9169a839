package io.trainyard.node.choice;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.TrainingSpec;
import java.util.Optional;

/** Warns about a value of {@code --workers} with which a run can lose accuracy. */
public final class FixedWorkersWarning {
  /**
   * The workers drift apart most while the network changes quickly, and a short run has no time to
   * catch up. infra/benchmarks/README.md has the measurements.
   */
  private static final int MIN_ITERATIONS_PER_WORKER = 100;

  private static final int HARMLESS_WORKERS = 2;

  private FixedWorkersWarning() {}

  public static Optional<CodedReason> of(TrainingSpec run, TrainingData data) {
    Hyperparameters settings = run.hyperparameters();
    Integer workers = run.workers();
    // Folds are divided among the workers, and give the same model on any number of them.
    if (workers == null || settings.folds() > 1) {
      return Optional.empty();
    }
    if (LayerSettings.lacksScaledRounds(settings.additional(), workers)) {
      return Optional.of(SettingNote.UNSCALED_ROUNDS.reason());
    }
    long trainingItems = data.view().trainingItems();
    long batches = (trainingItems + settings.batchSize() - 1) / settings.batchSize();
    long most = Math.max(HARMLESS_WORKERS, batches * settings.epochs() / MIN_ITERATIONS_PER_WORKER);
    int training = WorkerLimit.of(workers, data.sizedJob(run.model(), settings)).max();
    return training > most
        ? Optional.of(SettingNote.MANY_WORKERS.reason(training, most))
        : Optional.empty();
  }
}
