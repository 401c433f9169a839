package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.train.budget.TrainingBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock of these tests advances only by the costs that they give to steps and validations. */
class TimedTrainingTest {
  private static final double RATE = 0.01;
  private static final int ITERATIONS_PER_EPOCH = 40;
  private static final Hyperparameters SETTINGS =
      Hyperparameters.of(4, 25, RATE, 5)
          .with(HyperparameterCatalog.UNITS, List.of(8))
          .with(HyperparameterCatalog.SCHEDULE, "linear")
          .with(HyperparameterCatalog.WARMUP_EPOCHS, 0.4);

  private final AtomicLong nanos = new AtomicLong();
  private final List<IterationReport> points = new ArrayList<>();
  private final List<EpochReport> epochs = new ArrayList<>();
  private DoubleUnaryOperator stepSecondsAt = now -> 1;
  private List<HyperparameterRequest> steering = List.of();

  @ParameterizedTest
  @CsvSource({"1, 300", "0.2, 300", "5, 300", "10, 300", "1, 3000"})
  void endsOnTimeWhateverTheExpectedEpochsWere(double stepSeconds, int budget) throws IOException {
    stepSecondsAt = now -> stepSeconds;

    TrainingOutcome.Finished finished = finish(job(new TrainingBudget(budget, 0, 100)));

    assertThat(seconds()).isBetween(0.9 * budget, 1.02 * budget);
    assertThat(last(points).iteration()).isEqualTo(finished.iteration());
    assertThat(last(points).totalIterations()).isEqualTo(finished.iteration());
    assertThat(epochs)
        .filteredOn(epoch -> epoch.epoch() == epoch.epochs())
        .containsExactly(last(epochs));
  }

  @ParameterizedTest
  @CsvSource({"0.2, 2", "2, 0.2"})
  void theRateFollowsTheClockWhenComputersComeOrGo(double early, double late) throws IOException {
    List<Double> times = new ArrayList<>();
    stepSecondsAt = now -> now < 300 ? early : late;

    train(
        job(new TrainingBudget(600, 0, 100)),
        () -> {
          while (times.size() < points.size()) {
            times.add(seconds());
          }
          return false;
        });

    assertThat(seconds()).isBetween(570.0, 606.0);
    for (int i = 0; i < times.size(); i++) {
      double fraction = times.get(i) / 600;
      double linear = Math.min(fraction / 0.1, (1 - fraction) / 0.9);
      assertThat(points.get(i).learningRate() / RATE)
          .as("at %s", fraction)
          .isCloseTo(linear, within(0.15));
    }
    assertThat(last(points).learningRate()).isLessThan(0.01 * RATE);
  }

  @Test
  void countsNeitherAPauseNorTheLoadingOfAResumedAttempt() throws IOException {
    TrainingJob job = job(new TrainingBudget(300, 60, 100));
    var stopped = (TrainingOutcome.Stopped) train(job, () -> seconds() > 100);
    TrainingSnapshot state = stopped.training().copyState();
    double rateBefore = last(points).learningRate();
    int before = points.size();
    pass(5000);

    finish(job.resumingFrom(state, List.of()));

    assertThat(seconds() - 5000).isBetween(225.0, 243.0);
    assertThat(points.get(before).learningRate()).isCloseTo(rateBefore, within(0.05 * RATE));
  }

  @Test
  void aSlowFirstStepDoesNotSkipTheWarmUp() throws IOException {
    stepSecondsAt = now -> now == 0 ? 60 : 1;

    finish(job(new TrainingBudget(300, 0, 100)));

    assertThat(points.get(0).learningRate()).isLessThan(0.3 * RATE);
    assertThat(seconds()).isBetween(280.0, 303.0);
  }

  @Test
  void doesNotCountASuspension() throws IOException {
    AtomicLong calls = new AtomicLong();

    train(
        job(new TrainingBudget(300, 0, 100)),
        () -> {
          pass(calls.incrementAndGet() == 20 ? 1000 : 0);
          return false;
        });

    assertThat(seconds() - 1000).isBetween(280.0, 303.0);
  }

  @Test
  void aRunThatIsStoppedInItsLastValidationTrainsNoMore() throws IOException {
    TrainingJob job = job(new TrainingBudget(300, 0, 100));
    StopSignal atTheEnd =
        () -> !points.isEmpty() && last(points).iteration() == last(points).totalIterations();
    var stopped = (TrainingOutcome.Stopped) train(job, atTheEnd);

    TrainingOutcome.Finished finished =
        finish(job.resumingFrom(stopped.training().copyState(), List.of()));

    assertThat(stopped.iteration() % ITERATIONS_PER_EPOCH).isPositive();
    assertThat(finished.iteration()).isEqualTo(stopped.iteration());
    assertThat(finished.epochs()).isEqualTo(stopped.iteration() / ITERATIONS_PER_EPOCH + 1);
  }

  @Test
  void withTimeToSpareItCompletesItsScheduleInTheMostEpochs() throws IOException {
    TrainingOutcome.Finished finished = finish(job(new TrainingBudget(100_000, 0, 6)));

    assertThat(finished.iteration()).isEqualTo(6 * ITERATIONS_PER_EPOCH);
    assertThat(last(points).learningRate()).isLessThan(0.01 * RATE);
  }

  @Test
  void stillTrainsIfThePreparationHasUsedUpTheTime() throws IOException {
    assertThat(finish(job(new TrainingBudget(300, 900, 100))).iteration()).isBetween(40L, 60L);
  }

  @Test
  void steeredEpochsTakeOverFromTheClock() throws IOException {
    steering = List.of(new HyperparameterRequest(SteerableHyperparameter.EPOCHS, 9, 1));

    assertThat(finish(job(new TrainingBudget(100, 0, 100))).iteration())
        .isEqualTo(9 * ITERATIONS_PER_EPOCH);
  }

  @Test
  void aStopEndsBeforeTheTimeIsUp() throws IOException {
    steering = List.of(new HyperparameterRequest(SteerableHyperparameter.STOP, 7, 1));

    assertThat(finish(job(new TrainingBudget(600, 0, 100))).iteration()).isEqualTo(7);
  }

  @Test
  void fixedWorkersEndOnTimeToo() throws IOException {
    TrainingJob job = job(new TrainingBudget(600, 0, 100));

    new Trainer(nanos::get)
        .train(job, listener(), () -> false, () -> steering, SmallJobs.absentHelpers(job, 2));

    assertThat(seconds()).isBetween(540.0, 660.0);
  }

  private TrainingJob job(TrainingBudget budget) {
    TrainingJob job = SmallJobs.of(25 * ITERATIONS_PER_EPOCH, SETTINGS);
    return TrainingJob.of(
            job.layout(), SETTINGS, slow(job.training()), job.validation(), job.test())
        .withBudget(budget);
  }

  private SplitData slow(SplitData items) {
    return new SplitData() {
      @Override
      public long items() {
        return items.items();
      }

      @Override
      public BatchLoader shuffled(long seed, int epoch) {
        return new SlowLoader(items.shuffled(seed, epoch));
      }

      @Override
      public BatchLoader inOrder() {
        return items.inOrder();
      }
    };
  }

  private final class SlowLoader implements BatchLoader {
    private final BatchLoader loader;

    SlowLoader(BatchLoader loader) {
      this.loader = loader;
    }

    @Override
    public boolean next(Batch batch) throws IOException {
      boolean more = loader.next(batch);
      pass(stepSecondsAt.applyAsDouble(seconds()) * batch.items() / SETTINGS.batchSize());
      return more;
    }

    @Override
    public long skip(long items) throws IOException {
      return loader.skip(items);
    }

    @Override
    public boolean rewind(long items) {
      return loader.rewind(items);
    }
  }

  private TrainingOutcome.Finished finish(TrainingJob job) throws IOException {
    return (TrainingOutcome.Finished) train(job, () -> false);
  }

  private TrainingOutcome train(TrainingJob job, StopSignal stop) throws IOException {
    return new Trainer(nanos::get).train(job, listener(), stop, () -> steering);
  }

  private TrainingListener listener() {
    return new TrainingListener() {
      @Override
      public void validationBatchDone(long first, Batch batch, float[] outputs) {
        pass(0.4 * stepSecondsAt.applyAsDouble(seconds()) * batch.items() / SETTINGS.batchSize());
      }

      @Override
      public void phaseStarted(TrainingPhase phase) {
        // The test has 8 batches, and the assessment twice as many.
        pass(phase == TrainingPhase.TEST ? 0.4 * stepSecondsAt.applyAsDouble(seconds()) * 24 : 0);
      }

      @Override
      public void iterationReported(IterationReport report) {
        points.add(report);
      }

      @Override
      public void epochDone(EpochReport report) {
        epochs.add(report);
      }
    };
  }

  private void pass(double seconds) {
    nanos.addAndGet(Math.round(seconds * 1e9));
  }

  private double seconds() {
    return nanos.get() / 1e9;
  }

  private static <T> T last(List<T> all) {
    return all.getLast();
  }
}
