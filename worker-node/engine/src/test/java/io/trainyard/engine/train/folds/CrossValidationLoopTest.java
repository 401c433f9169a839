package io.trainyard.engine.train.folds;

import static io.trainyard.engine.train.folds.FoldContents.file;
import static io.trainyard.engine.train.folds.FoldContents.fingerprint;
import static io.trainyard.engine.train.folds.FoldContents.floatsOf;
import static io.trainyard.engine.train.folds.FoldContents.hashes;
import static io.trainyard.engine.train.folds.FoldContents.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.Checkpoints;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.AppliedSteering;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.IterationReport;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.StopSignal;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrossValidationLoopTest implements TrainingListener {
  private static final int EPOCHS = 6;

  /** With the 200 validation items, one fold trains on five batches, and the others on six. */
  private static final int ITEMS = 41;

  private final List<EpochReport> epochs = new ArrayList<>();
  private final List<IterationReport> points = new ArrayList<>();
  private final List<AppliedSteering> steered = new ArrayList<>();
  private final List<TrainingSnapshot> copies = new ArrayList<>();
  private SteeringSource steering = SteeringSource.none();
  private ComputeThreads usualThreads = ComputeThreads.shared();
  private long segment = 12;

  @Test
  void theListenerSeesOneTraining() throws IOException {
    TrainingOutcome.Finished finished = finish(job(Map.of()));

    assertThat(finished.networks())
        .extracting(ParameterHash::of)
        .hasSize(3)
        .doesNotHaveDuplicates();
    assertThat(epochs).extracting(EpochReport::epoch).containsExactly(1, 2, 3, 4, 5, 6);
    assertThat(epochs).allMatch(epoch -> epoch.validation().orElseThrow().items() == ITEMS + 200);
    assertThat(points)
        .extracting(IterationReport::iteration)
        .isSorted()
        .doesNotHaveDuplicates()
        .contains(1L, 6L, 7L, 36L);
    assertThat(copies.get(0).progress().items()).isEqualTo(2 * (ITEMS + 200));
    assertThat(finished.test().score().value()).isGreaterThan(0.7);
    assertThat(finished.best()).isEmpty();
  }

  @Test
  void eachItemIsPredictedByTheNetworkThatDidNotTrainOnIt() throws IOException {
    TrainingJob job = job(Map.of());
    TrainingOutcome.Finished finished = finish(job);

    assertThat(finished.heldOut())
        .extracting(prediction -> prediction.split() + " " + prediction.index())
        .hasSize(ITEMS + 400)
        .doesNotHaveDuplicates();
    for (HeldOutPrediction prediction : finished.heldOut()) {
      Batch item = item(job.split(prediction.split()), prediction.index(), finished.network());
      List<Network> predicting =
          prediction.split() == Split.TEST
              ? finished.networks()
              : List.of(finished.networks().get(prediction.fold()));
      assertThat(prediction.label()).isEqualTo(item.labelOf(0));
      assertThat(prediction.outputs())
          .containsExactly(TrainedModel.meanOutputs(predicting, item), within(1e-5f));
    }
    for (Fold fold : Fold.allOf(job)) {
      assertThat(floatsOf(fold.training(), finished.network()))
          .hasSize(ITEMS + 200 - fold.sample().size())
          .doesNotContainAnyElementsOf(floatsOf(fold.validation(), finished.network()));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 4, 6, 100})
  void theResultDependsNeitherOnTheSegmentsNorOnTheOrderOfJobs(long length) throws IOException {
    TrainingJob job = job(Map.of("keep", "best", "dropout", 0.1, "schedule", "cosine"));
    List<Object> expected = fingerprint(finish(job));
    segment = length;
    FoldTrainer trainer = trainer(job);

    TrainingOutcome outcome =
        train(job, () -> false, (open, stopped) -> trainer.train(List.of(open.getLast()), stopped));

    assertThat(fingerprint((TrainingOutcome.Finished) outcome)).isEqualTo(expected);
  }

  @Test
  void theResultDoesNotDependOnTheThreads() throws IOException {
    TrainingJob job = job(Map.of("keep", "best", "dropout", 0.1));
    List<Object> expected = fingerprint(finish(job));

    try (ComputeThreads five = new ComputeThreads(5)) {
      five.install();
      assertThat(fingerprint(finish(job))).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 70, 130})
  void aStoppedTrainingResumesFromItsCheckpointWithTheSameBits(int steps) throws IOException {
    segment = 3;
    TrainingJob job = job(Map.of("keep", "best", "dropout", 0.1));
    List<Object> expected = fingerprint(finish(job));
    AtomicInteger asked = new AtomicInteger();

    TrainingOutcome stopped =
        train(job, () -> asked.incrementAndGet() > steps, FoldWorkers.local(trainer(job)));
    TrainingSnapshot state =
        Checkpoints.read(file(job, ((TrainingOutcome.Stopped) stopped).training().copyState()))
            .state();

    assertThat(stopped.iteration()).isBetween(1L, 35L);
    assertThat(fingerprint(finish(job.resumingFrom(state, List.of())))).isEqualTo(expected);
  }

  @Test
  void aTrainingThatIsStoppedOnFiveThreadsResumesOnOneWithTheSameBits() throws IOException {
    segment = 3;
    TrainingJob job = job(Map.of("keep", "best", "dropout", 0.1));
    List<Object> expected = fingerprint(finish(job));
    AtomicInteger asked = new AtomicInteger();

    copies.clear();
    new ComputeThreads(5).install().close();
    TrainingOutcome stopped =
        train(
            job,
            () -> !copies.isEmpty() && asked.incrementAndGet() > 2,
            FoldWorkers.local(trainer(job)));
    new ComputeThreads(1).install().close();
    TrainingSnapshot state =
        Checkpoints.read(file(job, ((TrainingOutcome.Stopped) stopped).training().copyState()))
            .state();

    assertThat(fingerprint(finish(job.resumingFrom(state, List.of())))).isEqualTo(expected);
  }

  @Test
  void aCheckpointPredictsWithAllFolds() throws IOException {
    TrainingJob job = job(Map.of());
    TrainingOutcome.Finished finished = finish(job);
    byte[] file = file(job, copies.getLast());

    TrainedModel model =
        CheckpointFile.readForPrediction(new ByteArrayInputStream(file), file.length);

    assertThat(hashes(model.networks())).isEqualTo(hashes(finished.networks()));
    assertThat(CheckpointFile.check(new ByteArrayInputStream(file), file.length).networkCount())
        .isEqualTo(3);
  }

  @Test
  void itStopsInTheEpochInWhichThePatienceIsUsedUp() throws IOException {
    segment = 1000;
    TrainingOutcome.Finished finished =
        finish(SmallJobs.of(ITEMS, settings(Map.of("patience", 2)).withEpochs(100)));

    double best = epochs.get(epochs.size() - 3).validation().orElseThrow().score().value();
    assertThat(finished.epochs()).isEqualTo(epochs.size()).isLessThan(100);
    assertThat(epochs).allMatch(epoch -> epoch.validation().orElseThrow().score().value() <= best);
    assertThat(finished.best()).isPresent();
  }

  @Test
  void steeringIsAppliedAgainAtTheSameIteration() throws IOException {
    TrainingJob job = job(Map.of());
    List<String> unsteered = hashes(finish(job).networks());
    copies.clear();
    steering =
        () ->
            copies.size() < 2
                ? List.of()
                : List.of(
                    new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 0.001, 7));
    TrainingOutcome.Finished first = finish(job);
    steering = SteeringSource.none();

    TrainingOutcome.Finished again = finish(job.resumingFrom(copies.get(0), List.copyOf(steered)));

    assertThat(steered).extracting(AppliedSteering::iteration).containsExactly(13L, 13L);
    assertThat(hashes(again.networks()))
        .isEqualTo(hashes(first.networks()))
        .isNotEqualTo(unsteered);
  }

  @Test
  void stoppedFoldsFinishTheirEpoch() throws IOException {
    segment = 2;
    steering = () -> List.of(new HyperparameterRequest(SteerableHyperparameter.STOP, 8, 7));

    TrainingOutcome.Finished finished = finish(job(Map.of()));

    assertThat(steered).extracting(AppliedSteering::iteration).containsExactly(9L);
    assertThat(finished.iteration()).isEqualTo(12);
  }

  @Test
  void aStopDoesNotWaitForTheEndOfALongSegment() throws IOException {
    segment = 1000;
    AtomicInteger asked = new AtomicInteger();
    var stop = List.of(new HyperparameterRequest(SteerableHyperparameter.STOP, 6, 7));
    steering = () -> !copies.isEmpty() && asked.incrementAndGet() > 2 ? stop : List.of();

    assertThat(finish(job(Map.of())).epochs()).isEqualTo(1);
  }

  @Test
  void aContinuedTrainingGoesOnWithEachFold() throws IOException {
    TrainingOutcome.Finished longer = finish(job(Map.of()));
    NetworkState afterTwoEpochs = copies.get(1).network();

    TrainingOutcome.Finished continued = finish(job(Map.of()).continuingFrom(afterTwoEpochs));

    assertThat(hashes(continued.networks())).isEqualTo(hashes(longer.networks()));
    assertThat(continued.iteration()).isEqualTo(36);
  }

  @Test
  void aContinuedTrainingThatIsSteeredToEndAtOnceHasPredictionsForAllItems() throws IOException {
    TrainingOutcome.Finished parent = finish(job(Map.of()));
    NetworkState afterTwoEpochs = copies.get(1).network();
    steering = () -> List.of(new HyperparameterRequest(SteerableHyperparameter.EPOCHS, 2, 7));

    TrainingOutcome.Finished continued = finish(job(Map.of()).continuingFrom(afterTwoEpochs));

    assertThat(continued.epochs()).isEqualTo(2).isLessThan(parent.epochs());
    assertThat(continued.heldOut())
        .hasSameSizeAs(parent.heldOut())
        .allSatisfy(held -> assertThat(held.outputs()[0]).isPositive());
  }

  @Test
  void aDivergedFoldEndsTheTrainingAndTheEarlierNetworksAreKept() throws IOException {
    TrainingJob job =
        SmallJobs.of(ITEMS, settings(Map.of("optimizer", "sgd", "weightDecay", 1)).withEpochs(30));
    steering =
        () ->
            copies.size() < 2
                ? List.of()
                : List.of(new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 10, 7));

    TrainingOutcome.Diverged diverged =
        (TrainingOutcome.Diverged) train(job, () -> false, FoldWorkers.local(trainer(job)));

    TrainingOutcome.KeptNetwork kept = diverged.kept().orElseThrow();
    assertThat(diverged.iteration()).isGreaterThan(12);
    assertThat(kept.iteration()).isIn(6L, 12L);
    assertThat(kept.state().network().parameters())
        .isEqualTo(copies.get((int) kept.iteration() / 6 - 1).network().parameters());
    TrainingJob resumed =
        job.resumingFrom(Checkpoints.read(file(job, kept.state())).state(), List.of());
    assertThat(train(resumed, () -> false, FoldWorkers.local(trainer(job))))
        .isInstanceOfSatisfying(
            TrainingOutcome.Diverged.class,
            again -> assertThat(again.iteration()).isEqualTo(diverged.iteration()));
  }

  @Test
  void eachFoldCanHaveASingleItem() throws IOException {
    TrainingJob large = SmallJobs.of(3, settings(Map.of("keep", "best")));
    SplitData none = new InMemorySplitData(List.of());

    TrainingOutcome.Finished finished =
        finish(
            TrainingJob.of(large.layout(), large.hyperparameters(), large.training(), none, none));

    assertThat(finished.heldOut())
        .extracting(HeldOutPrediction::fold)
        .containsExactlyInAnyOrder(0, 1, 2);
  }

  @Test
  void itemsThatAreNotHeldInMemoryAreRefused() {
    TrainingJob job = job(Map.of());
    SplitData other = Fold.allOf(job).get(0).training();

    assertThatThrownBy(
            () -> trainer(TrainingJob.of(job.layout(), job.hyperparameters(), other, other, other)))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("Set folds to 1");
  }

  @Test
  void networksThatAreTooLargeTogetherAreRefused() {
    Hyperparameters large =
        new Hyperparameters(1, 32, 0.05, 1, Map.of("folds", 3, "units", List.of(1500, 1500)));

    assertThatThrownBy(() -> trainer(SmallJobs.of(ITEMS, large)))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("folds can be at most 2");
  }

  private static Hyperparameters settings(Map<String, Object> others) {
    Map<String, Object> all = new HashMap<>(others);
    all.put("folds", 3);
    all.put("units", List.of(16));
    return new Hyperparameters(EPOCHS, 32, 0.05, 1, all);
  }

  /** Some tests count how often the stop signal is asked, which only the calling thread does. */
  @BeforeEach
  void useOneThread() {
    usualThreads = new ComputeThreads(1).install();
  }

  @AfterEach
  void restoreThreads() {
    usualThreads.install().close();
  }

  private static TrainingJob job(Map<String, Object> others) {
    return SmallJobs.of(ITEMS, settings(others));
  }

  private FoldTrainer trainer(TrainingJob job) {
    return new FoldTrainer(
        job,
        "owner",
        System::nanoTime,
        (same, folds) -> new FoldPlan(FoldPlan.of(job, folds).items(), 32, segment));
  }

  private TrainingOutcome.Finished finish(TrainingJob job) throws IOException {
    return (TrainingOutcome.Finished) train(job, () -> false, FoldWorkers.local(trainer(job)));
  }

  private TrainingOutcome train(TrainingJob job, StopSignal stop, FoldWorkers workers)
      throws IOException {
    return new Trainer(System::nanoTime)
        .trainFolds(job, this, stop, steering, trainer(job), workers);
  }

  @Override
  public void epochDone(EpochReport report) {
    epochs.add(report);
  }

  @Override
  public void iterationReported(IterationReport report) {
    points.add(report);
  }

  @Override
  public void steeringApplied(AppliedSteering applied) {
    steered.add(applied);
  }

  @Override
  public void checkpointPossible(RunningTraining training, boolean epochEnded) {
    copies.add(training.copyState());
  }
}
