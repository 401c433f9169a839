package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.archive.FloatArray;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An epoch has 100 iterations. */
class DivergenceTest implements TrainingListener {
  private final Map<Long, FloatArray> parametersAfter = new HashMap<>();

  @ParameterizedTest
  @CsvSource({"1, last", "2, last", "1, best"})
  void aHugeRateEndsTheTrainingWithinAnEpochAndKeepsTheBestNetwork(int workers, String keep)
      throws IOException {
    TrainingJob job = steered(job(5, 0.01, Map.of("keep", keep)), 211);

    TrainingOutcome.Diverged diverged = (TrainingOutcome.Diverged) train(job, workers);

    assertThat(diverged.iteration()).isBetween(211L, 310L);
    assertThat(diverged.learningRate()).isEqualTo(10);
    TrainingOutcome.KeptNetwork kept = diverged.kept().orElseThrow();
    assertThat(kept.iteration()).isIn(100L, 200L);
    assertThat(kept.state().network().parameters())
        .isEqualTo(parametersAfter.get(kept.iteration()));
  }

  @Test
  void aNewTrainingGoesOnFromTheNetworkBeforeTheSteering() throws IOException {
    TrainingOutcome.KeptNetwork kept =
        ((TrainingOutcome.Diverged) train(steered(job(1, 0.01, Map.of()), 71), 1))
            .kept()
            .orElseThrow();

    TrainingOutcome next = train(job(2, 0.01, Map.of()).continuingFrom(kept.state().network()), 1);

    assertThat(kept.iteration()).isEqualTo(70);
    assertThat(((TrainingOutcome.Finished) next).test().score().value()).isGreaterThan(0.8);
  }

  @Test
  void aTrainingThatExplodesFromItsStartKeepsNothing() throws IOException {
    TrainingOutcome.Diverged diverged = (TrainingOutcome.Diverged) train(job(3, 10, Map.of()), 1);

    assertThat(diverged.iteration()).isLessThanOrEqualTo(100);
    assertThat(diverged.kept()).isEmpty();
  }

  @Test
  void aHighRateWithClassWeightsIsNoDivergence() throws IOException {
    assertThat(train(job(3, 0.05, Map.of("classWeights", "balanced")), 1))
        .isInstanceOf(TrainingOutcome.Finished.class);
  }

  private static TrainingJob job(int epochs, double rate, Map<String, Object> more) {
    return SmallJobs.of(3_200, new Hyperparameters(epochs, 32, rate, 5, more));
  }

  private static TrainingJob steered(TrainingJob job, long iteration) {
    HyperparameterRequest huge =
        new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 10, 7);
    return job.withRecordedSteering(List.of(AppliedSteering.recorded(huge, iteration)));
  }

  private TrainingOutcome train(TrainingJob job, int workers) throws IOException {
    return new Trainer(System::nanoTime)
        .train(
            job,
            this,
            StopSignal.none(),
            SteeringSource.none(),
            SmallJobs.absentHelpers(job, workers));
  }

  @Override
  public void checkpointPossible(RunningTraining training, boolean epochEnded) {
    if (epochEnded) {
      parametersAfter.put(training.progress().iteration(), training.network().copyParameters());
    }
  }
}
