package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Steers, observes and suspends a training with four iterations per epoch. */
class SteeringTest {
  private final AtomicLong clock = new AtomicLong();
  private final InMemorySplitData digits = digits();
  private final RecordingListener listener = new RecordingListener();
  private List<HyperparameterRequest> wanted = List.of();

  @Test
  void changesTheLearningRateBeforeTheNextIteration() throws IOException {
    listener.afterIteration(3, () -> want(SteerableHyperparameter.LEARNING_RATE, 0.01));

    TrainingOutcome.Finished finished = train(2);

    assertThat(listener.steered)
        .containsExactly(
            new AppliedSteering(
                new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 0.01, 7),
                0.01,
                4));
    assertThat(finished.network().learningRate()).isEqualTo(0.01);
    assertThat(finished.hyperparameters()).isEqualTo(Hyperparameters.of(2, 32, 0.01, 5));
  }

  @Test
  void trainsForMoreEpochsOnRequest() throws IOException {
    listener.afterIteration(2, () -> want(SteerableHyperparameter.EPOCHS, 3));

    TrainingOutcome.Finished finished = train(1);

    assertThat(finished.iteration()).isEqualTo(12);
    assertThat(finished.hyperparameters().epochs()).isEqualTo(3);
    assertThat(listener.iterations)
        .extracting(IterationReport::totalIterations)
        .startsWith(4L, 4L, 12L)
        .endsWith(12L);
    assertThat(listener.epochs).extracting(EpochReport::epochs).containsExactly(3, 3, 3);
  }

  @Test
  void acceptsMoreEpochsUntilTheTestBegins() throws IOException {
    listener.onEpochDone = () -> want(SteerableHyperparameter.EPOCHS, 2);

    assertThat(train(1).iteration()).isEqualTo(8);
    assertThat(listener.steered).extracting(AppliedSteering::iteration).containsExactly(5L);
  }

  @Test
  void endsAfterTheCurrentEpochWhenFewerAreRequested() throws IOException {
    listener.afterIteration(6, () -> want(SteerableHyperparameter.EPOCHS, 1));

    TrainingOutcome.Finished finished = train(5);

    assertThat(finished.iteration()).isEqualTo(8);
    assertThat(finished.hyperparameters().epochs()).isEqualTo(2);
    assertThat(finished.test().items()).isEqualTo(100);
    assertThat(listener.steered).extracting(AppliedSteering::value).containsExactly(2.0);
    assertThat(listener.iterations).extracting(IterationReport::totalIterations).endsWith(8L);
  }

  @Test
  void startsNoNewEpochWhenFewerAreRequestedBetweenEpochs() throws IOException {
    listener.onEpochDone = () -> want(SteerableHyperparameter.EPOCHS, 1);

    assertThat(train(5).iteration()).isEqualTo(4);
  }

  @Test
  void aStopEndsWithinTheEpochWithAValidatedAndTestedModel() throws IOException {
    listener.afterIteration(6, () -> want(SteerableHyperparameter.STOP, 5));

    TrainingOutcome.Finished finished = train(5);

    assertThat(finished.iteration()).isEqualTo(6);
    assertThat(finished.test().items()).isEqualTo(100);
    assertThat(listener.epochs).extracting(EpochReport::iteration).containsExactly(4L, 6L);
    assertThat(listener.epochs).extracting(EpochReport::epochs).containsExactly(5, 2);
  }

  @Test
  void anAttemptThatHasLostWorkTrainsUpToTheStopAgain() throws IOException {
    want(SteerableHyperparameter.STOP, 8);

    TrainingOutcome.Finished finished = train(5);

    assertThat(finished.iteration()).isEqualTo(8);
    assertThat(finished.epochs()).isEqualTo(2);
  }

  @Test
  void ignoresALearningRateRequestedAfterTheLastIteration() throws IOException {
    listener.onEpochDone = () -> want(SteerableHyperparameter.LEARNING_RATE, 0.01);

    assertThat(train(1).hyperparameters().learningRate()).isEqualTo(0.001);
    assertThat(listener.steered).isEmpty();
  }

  @Test
  void reportsEveryStep() throws IOException {
    train(2);

    assertThat(listener.progress)
        .containsExactly(
            TrainingPhase.TRAIN,
            TrainingPhase.TRAIN,
            TrainingPhase.TRAIN,
            TrainingPhase.TRAIN,
            TrainingPhase.VALIDATE,
            TrainingPhase.TRAIN,
            TrainingPhase.TRAIN,
            TrainingPhase.TRAIN,
            TrainingPhase.TRAIN,
            TrainingPhase.VALIDATE,
            TrainingPhase.TEST);
  }

  @Test
  void excludesSuspensionsFromAllTimes() throws IOException {
    StopSignal suspended =
        () -> {
          // Suspends the training for an hour at every step.
          clock.addAndGet(3_600_000_000_000L);
          return false;
        };

    TrainingOutcome.Finished finished = train(2, suspended);

    assertThat(listener.epochs).allSatisfy(epoch -> assertThat(epoch.seconds()).isLessThan(1));
    assertThat(listener.iterations)
        .allSatisfy(report -> assertThat(report.itemsPerSecond()).isGreaterThan(100));
    assertThat(finished.itemsPerSecond()).isGreaterThan(100);
    assertThat(finished.phaseTimes().total()).isLessThan(1);
  }

  @Test
  void canBeCopiedWhileSuspended() throws IOException {
    List<String> seen = new ArrayList<>();
    StopSignal gate =
        () -> {
          if (listener.resting != null) {
            TrainingSnapshot first = listener.resting.copyState();
            TrainingSnapshot second = listener.resting.copyState();
            assertThat(first.network().parameters()).isEqualTo(second.network().parameters());
            seen.add(first.progress().epochsDone() + "/" + first.progress().iteration());
          }
          return false;
        };

    train(1, gate);

    // Before the second to fourth iteration, the validation and the test.
    assertThat(seen).containsExactly("0/1", "0/2", "0/3", "0/4", "1/4");
  }

  @Test
  void continuingRequiresMoreEpochs() throws IOException {
    TrainingOutcome.Finished parent = train(2);

    assertThatThrownBy(() -> job(2).continuingFrom(parent.network().copyState()))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("more than the 2");
  }

  @Test
  void rejectsAStateOfOtherData() throws IOException {
    TrainingSnapshot[] state = new TrainingSnapshot[1];
    listener.afterIteration(
        2, () -> state[0] = listener.resting == null ? null : listener.resting.copyState());
    train(1);
    TrainingJob other =
        TrainingJob.of(
            job(1).layout(), Hyperparameters.of(1, 16, 0.001, 5), digits, digits, digits);

    assertThatThrownBy(() -> other.resumingFrom(state[0], List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("64 items after 2 iterations");
  }

  private void want(SteerableHyperparameter key, double value) {
    wanted = List.of(new HyperparameterRequest(key, value, 7));
  }

  private TrainingOutcome.Finished train(int epochs) throws IOException {
    return train(epochs, () -> false);
  }

  private TrainingOutcome.Finished train(int epochs, StopSignal stop) throws IOException {
    return (TrainingOutcome.Finished)
        new Trainer(() -> clock.addAndGet(1_000_000))
            .train(job(epochs), listener, stop, () -> wanted);
  }

  private TrainingJob job(int epochs) {
    return TrainingJob.of(
        NetworkLayout.of(
            ModelType.MLP, ItemShape.of(28, 28), 10, Hyperparameters.defaultsOf(ModelType.MLP)),
        Hyperparameters.of(epochs, 32, 0.001, 5),
        digits,
        digits,
        digits);
  }

  private static InMemorySplitData digits() {
    try {
      return ChunkedSplits.inMemory(
          new SyntheticDigits(100, 1), LongStream.range(0, 100).iterator());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static final class RecordingListener implements TrainingListener {
    final List<IterationReport> iterations = new ArrayList<>();
    final List<EpochReport> epochs = new ArrayList<>();
    final List<AppliedSteering> steered = new ArrayList<>();
    final List<TrainingPhase> progress = new ArrayList<>();
    Runnable onEpochDone = () -> {};
    private Runnable onIteration = () -> {};
    private long iteration;
    @org.jspecify.annotations.Nullable RunningTraining resting;

    void afterIteration(long number, Runnable then) {
      iteration = number;
      onIteration = then;
    }

    @Override
    public void stepDone(TrainingPhase phase) {
      progress.add(phase);
    }

    @Override
    public void checkpointPossible(RunningTraining training, boolean epochEnded) {
      resting = training;
      if (!epochEnded && training.progress().iteration() == iteration) {
        onIteration.run();
      }
    }

    @Override
    public void steeringApplied(AppliedSteering steering) {
      steered.add(steering);
    }

    @Override
    public void iterationReported(IterationReport report) {
      iterations.add(report);
    }

    @Override
    public void epochDone(EpochReport report) {
      epochs.add(report);
      onEpochDone.run();
    }
  }
}
