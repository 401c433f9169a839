package io.trainyard.engine.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.model.NetworkState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An epoch has 100 iterations. */
class DivergenceTest implements TrainingListener {
  private final Map<Long, NetworkState> stateAfter = new HashMap<>();
  private long lastCheckpoint;
  private int iterations;
  private double lastPoint;

  @ParameterizedTest
  @CsvSource({"1, last", "2, last", "1, best"})
  void aHugeRateEndsTheTrainingWithinAnEpochAndKeepsTheBestNetwork(int workers, String keep)
      throws IOException {
    TrainingJob job = steered(job(5, 0.01, Map.of("keep", keep)), 211);

    TrainingOutcome.Diverged diverged = (TrainingOutcome.Diverged) train(job, workers);

    assertThat(diverged.iteration()).isBetween(211L, 310L);
    assertThat(diverged.learningRate()).isEqualTo(10);
    assertThat(diverged.loss()).isCloseTo(lastPoint, within(0.005));
    TrainingOutcome.KeptNetwork kept = diverged.kept().orElseThrow();
    assertThat(kept.iteration()).isIn(100L, 200L);
    NetworkState best = Objects.requireNonNull(stateAfter.get(kept.iteration()));
    assertThat(kept.state().network().parameters()).isEqualTo(best.parameters());
    assertThat(kept.state().network().optimizerState()).isEqualTo(best.optimizerState());
  }

  /** The loss often falls back to that of guessing before it has been far above it for long. */
  @ParameterizedTest
  @ValueSource(longs = {31, 51, 81})
  void anExplosionEarlyInTheTrainingIsFoundWithEverySeed(long iteration) throws IOException {
    for (int seed = 1; seed <= 12; seed++) {
      TrainingJob job = SmallJobs.of(3_200, Hyperparameters.of(1, 32, 0.01, seed));

      assertThat(train(steered(job, iteration), 1))
          .as("seed %d", seed)
          .isInstanceOf(TrainingOutcome.Diverged.class);
    }
  }

  @Test
  void aNetworkThatIsLittleBetterThanGuessingSurvivesBadBatchesAndShortSpikes() {
    double guessing = Math.log(2);
    ExplosionDetector detector =
        new ExplosionDetector(guessing, 0.75 * guessing, new EpochProgress(0, 0, 0, 0));
    SplittableRandom random = new SplittableRandom(1);

    for (int i = 1; i <= 20_000; i++) {
      detector.add(i % 500 < 4 ? 9 : guessing * random.nextGaussian(0.75, 0.25));

      assertThat(detector.hasExploded(false)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 2, 3})
  void aNetworkThatOnlyGuessesAfterASpikeFailsAtTheEndOfItsEpoch(double rate) throws IOException {
    TrainingJob job = SmallJobs.of(3_200, Hyperparameters.of(3, 16, rate, 1));
    TrainingOutcome.Stopped paused =
        (TrainingOutcome.Stopped)
            new Trainer(System::nanoTime)
                .train(job, this, () -> iterations >= 100, SteeringSource.none());

    TrainingOutcome.Diverged diverged = diverged(job);

    assertThat(diverged(job.resumingFrom(paused.training().copyState(), List.of())))
        .isEqualTo(diverged);
    assertThat(diverged.iteration()).isEqualTo(200);
    assertThat(diverged.kept()).isEmpty();
    assertThat(diverged.loss()).isCloseTo(lastPoint, within(0.005));
  }

  @Test
  void anExplosionThatTheValidationConfirmsNamesTheLossOfTheCurve() throws IOException {
    TrainingOutcome.Diverged diverged = diverged(steered(job(5, 0.01, Map.of()), 191));

    assertThat(diverged.iteration()).isEqualTo(200);
    assertThat(diverged.loss()).isEqualTo(Math.rint(lastPoint * 100) / 100);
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
  void aTrainingWithPatienceStopsEarlyWithItsBestNetworkInstead() throws IOException {
    TrainingOutcome outcome = train(steered(job(9, 0.01, Map.of("patience", 2)), 111), 1);

    TrainingOutcome.Finished finished = (TrainingOutcome.Finished) outcome;
    assertThat(finished.epochs()).isEqualTo(3);
    assertThat(finished.test().score().value()).isGreaterThan(0.8);
  }

  @Test
  void aTrainingThatExplodesFromItsStartKeepsNothing() throws IOException {
    TrainingOutcome.Diverged diverged = (TrainingOutcome.Diverged) train(job(3, 10, Map.of()), 1);

    assertThat(diverged.iteration()).isLessThanOrEqualTo(100);
    assertThat(diverged.kept()).isEmpty();
  }

  @Test
  void aHighRateWithClassWeightsIsNoDivergence() throws IOException {
    Hyperparameters settings = job(3, 0.05, Map.of("classWeights", "balanced")).hyperparameters();

    assertThat(train(SmallJobs.unbalanced(3_200, settings), 1))
        .isInstanceOf(TrainingOutcome.Finished.class);
  }

  @Test
  void aTrainingThatResumesFromItsKeptNetworkDivergesAgain() throws IOException {
    TrainingJob job = steered(job(1, 0.01, Map.of()), 51);
    TrainingOutcome.Diverged first = diverged(job);
    TrainingSnapshot kept = first.kept().orElseThrow().state();
    TrainingProgress read = Json.readStrict(Json.bytes(kept.progress()), TrainingProgress.class);

    assertThat(
            diverged(
                job.resumingFrom(
                    new TrainingSnapshot(kept.network(), read, null, null), List.of())))
        .isEqualTo(first);
    assertThat(new String(Json.bytes(TrainingProgress.NONE), UTF_8)).doesNotContain("divergence");
  }

  @Test
  void anExplosionInTheLastIterationsIsFoundAndItsKeptNetworkIsTheNewest() throws IOException {
    TrainingOutcome.Diverged diverged = diverged(steered(job(2, 0.01, Map.of()), 192));

    assertThat(diverged.iteration()).isEqualTo(200);
    assertThat(diverged.kept().orElseThrow().state().progress().iteration()).isEqualTo(201);
    assertThat(lastCheckpoint).isLessThan(195);
  }

  @Test
  void aSmallDatasetDivergesWithinAnEpoch() throws IOException {
    Hyperparameters settings = job(5, 0.01, Map.of()).hyperparameters();

    assertThat(diverged(steered(SmallJobs.of(640, settings), 41)).iteration()).isEqualTo(60);
  }

  @Test
  void aHighTestLossWithCalmBatchesIsNoDivergence() throws IOException {
    TrainingOutcome outcome =
        train(SmallJobs.shifted(3_200, job(3, 0.01, Map.of()).hyperparameters()), 1);

    assertThat(((TrainingOutcome.Finished) outcome).test().loss()).isGreaterThan(Math.log(3) + 4);
  }

  @ParameterizedTest
  @CsvSource({"51, 50, 50", "51, 70,", "151, 150, 150", "151, 160,"})
  void resumedParametersAreKeptOnlyIfTheyHaveNotExploded(
      int explosion, int pause, @Nullable Long kept) throws IOException {
    TrainingJob job = steered(job(3, 0.01, Map.of()), explosion);
    TrainingOutcome.Stopped stopped =
        (TrainingOutcome.Stopped)
            new Trainer(System::nanoTime)
                .train(job, this, () -> iterations >= pause, SteeringSource.none());

    TrainingOutcome.Diverged diverged =
        diverged(job.resumingFrom(stopped.training().copyState(), job.recordedSteering()));

    assertThat(diverged.kept().map(TrainingOutcome.KeptNetwork::iteration).orElse(null))
        .isEqualTo(kept);
  }

  @Test
  void aDetectorThatResumesInTheFirstEpochKnowsThatTheNetworkHasImproved() {
    ExplosionDetector detector =
        new ExplosionDetector(Math.log(10), 0, new EpochProgress(200, 200, 200 * 0.3, 1));

    detector.add(Math.log(10));

    assertThat(detector.isCalm()).isFalse();
  }

  private TrainingOutcome.Diverged diverged(TrainingJob job) throws IOException {
    return (TrainingOutcome.Diverged) train(job, 1);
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
            job, this, () -> false, SteeringSource.none(), SmallJobs.absentHelpers(job, workers));
  }

  @Override
  public void iterationReported(IterationReport report) {
    lastPoint = report.loss();
  }

  @Override
  public void stepDone(TrainingPhase phase) {
    iterations += phase == TrainingPhase.TRAIN ? 1 : 0;
  }

  @Override
  public void checkpointPossible(RunningTraining training, boolean epochEnded) {
    lastCheckpoint = training.progress().iteration();
    if (epochEnded) {
      stateAfter.put(
          training.progress().iteration(), ((TrainingLoop) training).network().copyState());
    }
  }
}
