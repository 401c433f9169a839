package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.folds.Fold;
import io.trainyard.engine.train.parallel.HelperWorkers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayerSamplesTest implements TrainingListener {
  private static final Trainer TRAINER = new Trainer(System::nanoTime);
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(2, 10, 0.01, 1, Map.of("dropout", 0.2));

  private final List<IterationReport> points = new ArrayList<>();

  @Override
  public boolean wantsLayerStatistics() {
    return true;
  }

  @Override
  public void iterationReported(IterationReport report) {
    points.add(report);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aShortTrainingHasSeveralSamplesAndTheSameBits(int workers) throws IOException {
    TrainingJob job = SmallJobs.of(100, SETTINGS);

    TrainingOutcome.Finished plain = train(job, new TrainingListener() {}, workers);
    TrainingOutcome.Finished measured = train(job, this, workers);

    assertThat(measured.network().copyState()).isEqualTo(plain.network().copyState());
    assertThat(sampled()).startsWith(1L).hasSizeGreaterThan(workers == 1 ? 4 : 1).isSorted();
  }

  @Test
  void batchesOfOneItemStillGiveADeadShare() throws IOException {
    train(SmallJobs.of(40, Hyperparameters.of(1, 1, 0.001, 1)), this, 1);

    assertThat(samples())
        .allSatisfy(sample -> assertThat(sample.layers().get(1).deadShare()).isLessThan(0.5));
  }

  @Test
  void foldsReportTheFirstFoldAndChangeNoBitOfIt() throws IOException {
    TrainingJob job =
        SmallJobs.of(
            100,
            SETTINGS
                .with(HyperparameterCatalog.FOLDS, 3L)
                .with(HyperparameterCatalog.KEEP, "last"));
    Fold first = Fold.allOf(job).get(0);
    Hyperparameters own =
        new Hyperparameters(2, 10, 0.01, SeedMixer.mix(1, 0), SETTINGS.additional());
    TrainingJob alone =
        TrainingJob.of(job.layout(), own, first.training(), first.validation(), first.validation());

    TrainingOutcome.Finished folds = train(job, this, 1);

    assertThat(folds.networks().get(0).parameters())
        .isEqualTo(train(alone, new TrainingListener() {}, 1).network().parameters());
    assertThat(sampled())
        .startsWith(1L)
        .doesNotHaveDuplicates()
        .anyMatch(iteration -> iteration > 20);
    assertThat(points)
        .allMatch(
            point -> point.network() == null || point.network().iteration() <= point.iteration());
  }

  @Test
  void aResumedTrainingMeasuresAtTheSameIterations() throws IOException {
    TrainingJob job = SmallJobs.of(100, SETTINGS);
    train(job, this, 1);
    List<Long> uninterrupted = sampled();
    points.clear();

    TrainingOutcome stopped =
        TRAINER.train(job, this, () -> points.size() == 7, SteeringSource.none());
    train(
        job.resumingFrom(((TrainingOutcome.Stopped) stopped).training().copyState(), List.of()),
        this,
        1);

    assertThat(sampled()).isEqualTo(uninterrupted);
  }

  @Test
  void aContinuedTrainingMeasuresItsFirstStep() throws IOException {
    TrainingJob job = SmallJobs.of(100, SETTINGS);
    NetworkState state = train(job, new TrainingListener() {}, 1).network().copyState();
    NetworkState late = new NetworkState(state.parameters(), state.optimizerState(), 1_000_000, 1);

    train(job.continuingFrom(late), this, 1);

    assertThat(sampled()).startsWith(1_000_001L);
  }

  @Test
  void aTrainingThatDivergesAtOnceKeepsItsFirstSample() throws IOException {
    TrainingJob job =
        SmallJobs.of(10_000, new Hyperparameters(2, 10, 10, 1, Map.of("optimizer", "sgd")));

    TrainingOutcome outcome = TRAINER.train(job, this, () -> false, SteeringSource.none());

    assertThat(outcome).isInstanceOf(TrainingOutcome.Diverged.class);
    assertThat(sampled()).startsWith(1L);
  }

  @Test
  void eachPointHasTheRateOfItsLastIteration() throws IOException {
    train(
        SmallJobs.of(
            100,
            new Hyperparameters(2, 10, 1e-2, 1, Map.of("schedule", "linear", "warmupEpochs", 1.0))),
        this,
        1);

    assertThat(Stream.of(0, 9, 15).map(i -> Math.round(1e4 * points.get(i).learningRate())))
        .containsExactly(10L, 100L, 50L);
  }

  private static TrainingOutcome.Finished train(
      TrainingJob job, TrainingListener listener, int workers) throws IOException {
    HelperWorkers helpers =
        workers == 1 ? HelperWorkers.NONE : SmallJobs.absentHelpers(job, workers);
    return (TrainingOutcome.Finished)
        TRAINER.train(job, listener, () -> false, SteeringSource.none(), helpers);
  }

  private List<NetworkSample> samples() {
    return points.stream().flatMap(point -> Stream.ofNullable(point.network())).toList();
  }

  private List<Long> sampled() {
    return samples().stream().map(NetworkSample::iteration).toList();
  }
}
