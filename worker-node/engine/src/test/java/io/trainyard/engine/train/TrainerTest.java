package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.ParameterHash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TrainerTest {
  private static final int ITEMS = 250;
  private final AtomicLong clock = new AtomicLong();
  private final Trainer trainer = new Trainer(() -> clock.addAndGet(1_000_000));
  private final InMemorySplitData training = digits(ITEMS, 1);
  private final InMemorySplitData held = digits(60, 2);

  @Test
  void trainsAllEpochsAndReportsProgress() throws IOException {
    RecordingListener listener = new RecordingListener();

    TrainingOutcome outcome =
        trainer.train(job(ModelType.MLP, 2, 0.001), listener, () -> false, SteeringSource.none());

    assertThat(listener.steps).isEqualTo(LongStream.rangeClosed(1, 16).boxed().toList());
    assertThat(listener.iterations)
        .extracting(IterationReport::iteration)
        .isEqualTo(listener.steps);
    assertThat(listener.iterations)
        .allSatisfy(report -> {
          assertThat(report.totalIterations()).isEqualTo(16);
          assertThat(report.loss()).isFinite();
          assertThat(report.itemsPerSecond()).isPositive();
        });
    assertThat(listener.epochs).hasSize(2);
    assertThat(listener.epochs.get(1).validation().orElseThrow().items()).isEqualTo(60);
    assertThat(listener.trainingPhases)
        .containsExactly(
            TrainingPhase.TRAIN,
            TrainingPhase.VALIDATE,
            TrainingPhase.TRAIN,
            TrainingPhase.VALIDATE,
            TrainingPhase.TEST);
    assertThat(outcome)
        .isInstanceOfSatisfying(
            TrainingOutcome.Finished.class,
            finished -> {
              assertThat(finished.iteration()).isEqualTo(16);
              assertThat(finished.test().items()).isEqualTo(60);
              assertThat(finished.test().confusion()).hasSize(10);
              assertThat(finished.phaseTimes().train()).isPositive();
              assertThat(finished.phaseTimes().test()).isPositive();
              assertThat(finished.trainLoss()).isLessThan(listener.epochs.get(0).trainLoss());
            });
  }

  @Test
  void timesOnlyTheTestSplitAsTheTest() throws IOException {
    assertThat(testSeconds(digits(600, 3))).isEqualTo(testSeconds(held));
  }

  private double testSeconds(InMemorySplitData validation) throws IOException {
    Hyperparameters settings = Hyperparameters.of(1, 32, 0.001, 5);
    TrainingJob job = TrainingJob.of(layout(ModelType.MLP), settings, training, validation, held);
    TrainingOutcome outcome =
        trainer.train(job, new RecordingListener(), () -> false, SteeringSource.none());
    return ((TrainingOutcome.Finished) outcome).phaseTimes().test();
  }

  @Test
  void stopsBeforeTheNextIteration() throws IOException {
    RecordingListener listener = new RecordingListener();

    TrainingOutcome outcome =
        trainer.train(
            job(ModelType.MLP, 2, 0.001),
            listener,
            () -> listener.steps.size() == 5,
            SteeringSource.none());

    assertThat(outcome).isInstanceOf(TrainingOutcome.Stopped.class);
    assertThat(outcome.iteration()).isEqualTo(5);
  }

  @Test
  void reportsTheIterationAtWhichItDiverged() throws IOException {
    TrainingOutcome outcome =
        trainer.train(
            job(ModelType.MLP, 1, 0.001)
                .resumingFrom(TrainingSnapshot.ofTrainedNetwork(spoiled(0), 0), List.of()),
            new RecordingListener(),
            () -> false,
            SteeringSource.none());

    assertThat(outcome)
        .isInstanceOfSatisfying(
            TrainingOutcome.Diverged.class,
            diverged -> {
              assertThat(diverged.iteration()).isEqualTo(1);
              assertThat(diverged.loss()).isNaN();
            });
  }

  @Test
  void reportsDivergenceInTheLastStepOfAnEpoch() throws IOException {
    TrainingListener spoiling =
        new TrainingListener() {
          @Override
          public void checkpointPossible(RunningTraining training, boolean epochEnded) {
            if (training.progress().iteration() == 8) {
              ((TrainingLoop) training).network().restore(spoiled(8));
            }
          }
        };

    TrainingOutcome outcome =
        trainer.train(job(ModelType.MLP, 2, 0.001), spoiling, () -> false, SteeringSource.none());

    assertThat(outcome)
        .isEqualTo(new TrainingOutcome.Diverged(8, Double.NaN, 0.001, Optional.empty()));
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void resumedTrainingEndsWithTheSameParameters(ModelType model) throws IOException {
    String whole =
        hash(
            trainer.train(
                job(model, 2, 0.001), new RecordingListener(), () -> false, SteeringSource.none()));
    RecordingListener listener = new RecordingListener();
    TrainingOutcome.Stopped stopped =
        (TrainingOutcome.Stopped)
            trainer.train(
                job(model, 2, 0.001),
                listener,
                () -> listener.steps.size() == 11,
                SteeringSource.none());

    TrainingJob rest = job(model, 2, 0.001).resumingFrom(stopped.training().copyState(), List.of());

    assertThat(
            hash(trainer.train(rest, new RecordingListener(), () -> false, SteeringSource.none())))
        .isEqualTo(whole);
  }

  @Test
  void acceptsABatchLargerThanTheDataset() throws IOException {
    TrainingJob job =
        TrainingJob.of(
            layout(ModelType.MLP), Hyperparameters.of(1, 65_536, 0.001, 5), training, held, held);

    assertThat(
            trainer
                .train(job, new RecordingListener(), () -> false, SteeringSource.none())
                .iteration())
        .isEqualTo(1);
  }

  @Test
  void trainsWithoutAValidationSplit() throws IOException {
    RecordingListener listener = new RecordingListener();
    TrainingJob job =
        TrainingJob.of(
            layout(ModelType.MLP),
            Hyperparameters.of(1, 32, 0.001, 5),
            training,
            new InMemorySplitData(List.of()),
            held);

    trainer.train(job, listener, () -> false, SteeringSource.none());

    assertThat(listener.epochs.get(0).validation()).isEmpty();
  }

  private static NetworkState spoiled(int iteration) {
    NetworkState state =
        Network.initialise(layout(ModelType.MLP), Hyperparameters.defaultsOf(ModelType.MLP))
            .copyState();
    java.util.Arrays.fill(state.parameters().toArray(), Float.NaN);
    return new NetworkState(state.parameters(), state.optimizerState(), iteration, state.epoch());
  }

  private static String hash(TrainingOutcome outcome) {
    return ParameterHash.of(((TrainingOutcome.Finished) outcome).network());
  }

  private TrainingJob job(ModelType model, int epochs, double learningRate) {
    return TrainingJob.of(
        layout(model), Hyperparameters.of(epochs, 32, learningRate, 5), training, held, held);
  }

  private static NetworkLayout layout(ModelType model) {
    return NetworkLayout.of(model, ItemShape.of(28, 28), 10, Hyperparameters.defaultsOf(model));
  }

  private static InMemorySplitData digits(int items, long seed) {
    try {
      return ChunkedSplits.inMemory(
          new SyntheticDigits(items, seed), LongStream.range(0, items).iterator());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static final class RecordingListener implements TrainingListener {
    final List<TrainingPhase> trainingPhases = new ArrayList<>();
    final List<Long> steps = new ArrayList<>();
    final List<IterationReport> iterations = new ArrayList<>();
    final List<EpochReport> epochs = new ArrayList<>();

    @Override
    public void phaseStarted(TrainingPhase phase) {
      trainingPhases.add(phase);
    }

    @Override
    public void checkpointPossible(RunningTraining training, boolean epochEnded) {
      if (!epochEnded) {
        steps.add(training.progress().iteration());
      }
    }

    @Override
    public void iterationReported(IterationReport report) {
      iterations.add(report);
    }

    @Override
    public void epochDone(EpochReport report) {
      epochs.add(report);
    }
  }
}
