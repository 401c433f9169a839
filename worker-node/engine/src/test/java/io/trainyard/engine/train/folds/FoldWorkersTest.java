package io.trainyard.engine.train.folds;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingPhase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class FoldWorkersTest implements FoldWorkers, TrainingListener {
  private final TrainingJob job =
      SmallJobs.of(100, new Hyperparameters(1, 32, 0.01, 1, Map.of("folds", 2L)));
  private final FoldTrainer trainer = new FoldTrainer(job, "owner", System::nanoTime);
  private final List<String> events = new ArrayList<>();

  /** Trees grow when the test starts. */
  @Test
  void helpersAreFreeBeforeTheTest() throws IOException {
    new Trainer(System::nanoTime)
        .trainFolds(job, this, () -> false, SteeringSource.none(), trainer, this)
        .release();

    assertThat(events).containsSubsequence("TRAIN", "closed", "TEST");
  }

  @Override
  public void phaseStarted(TrainingPhase phase) {
    events.add(phase.name());
  }

  @Override
  public Optional<List<FoldResult>> finishSome(List<FoldJob> open, BooleanSupplier stopped)
      throws IOException {
    return trainer.train(open, stopped);
  }

  @Override
  public void close() {
    events.add("closed");
  }
}
