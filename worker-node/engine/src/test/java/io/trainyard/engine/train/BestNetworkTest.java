package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks early stopping, and which network becomes the model. */
class BestNetworkTest {
  private static final int EPOCHS = 30;
  private final InMemorySplitData training = digits(250, 1);
  private final InMemorySplitData few = digits(15, 2);
  private final InMemorySplitData test = digits(60, 3);
  private final Recorder recorder = new Recorder();

  @Test
  void stopsWhenTheAccuracyHasNotImprovedForSoManyEpochs() throws IOException {
    TrainingOutcome.Finished finished = train(Map.of("patience", 3));

    int lastImprovement = lastImprovement();
    assertThat(finished.epochs()).isEqualTo(lastImprovement + 3).isLessThan(EPOCHS);
    assertThat(recorder.epochs).hasSize(finished.epochs());
    assertThat(recorder.stops)
        .containsExactly(
            new EarlyStopReport(
                finished.epochs(),
                EPOCHS,
                finished.iteration(),
                lastImprovement,
                ScoreMetric.ACCURACY));
    assertThat(recorder.epochs.get(finished.epochs() - 2).epochs()).isEqualTo(EPOCHS);
    assertThat(recorder.epochs.get(finished.epochs() - 1).epochs()).isEqualTo(finished.epochs());
  }

  @Test
  void withoutPatienceAllEpochsAreTrained() throws IOException {
    TrainingOutcome.Finished finished = train(Map.of());

    assertThat(finished.epochs()).isEqualTo(EPOCHS);
    assertThat(finished.best()).isEmpty();
    assertThat(recorder.stops).isEmpty();
    assertThat(recorder.lastParameters).isNull();
  }

  @Test
  void networkOfTheBestEpochBecomesTheModel() throws IOException {
    TrainingOutcome.Finished finished = train(Map.of("keep", "best"));

    BestEpoch best = finished.best().orElseThrow();
    assertThat(best.epoch()).as("the data must make this test useful").isLessThan(EPOCHS);
    assertThat(recorder.epochs)
        .allMatch(
            epoch -> epoch.validation().orElseThrow().score().value() <= best.score().value());
    assertThat(finished.network().parameters())
        .isEqualTo(recorder.parameters.get(best.epoch() - 1))
        .isNotEqualTo(recorder.parameters.get(EPOCHS - 1));
    assertThat(recorder.lastParameters).isEqualTo(recorder.parameters.get(EPOCHS - 1));
    assertThat(finished.network().iteration()).isEqualTo(EPOCHS * 8);
  }

  @Test
  void patienceKeepsTheBestNetworkUnlessTheLastIsWanted() throws IOException {
    assertThat(train(Map.of("patience", 3)).best()).isPresent();

    assertThat(train(Map.of("patience", 3, "keep", "last")).best()).isEmpty();
  }

  @Test
  void continuedTrainingIsPatientAgain() throws IOException {
    TrainingOutcome.Finished parent = train(Map.of("patience", 3));
    recorder.clear();
    Hyperparameters more = new Hyperparameters(EPOCHS, 32, 0.001, 5, Map.of("patience", 3));

    TrainingOutcome.Finished child = train(job(more).continuingFrom(parent.network().copyState()));

    assertThat(child.epochs()).isGreaterThanOrEqualTo(parent.epochs() + 1 + 3);
    assertThat(child.best().orElseThrow().score().value())
        .isGreaterThanOrEqualTo(parent.best().orElseThrow().score().value());
  }

  private int lastImprovement() {
    double highest = -1;
    int epoch = 0;
    for (EpochReport report : recorder.epochs) {
      double accuracy = report.validation().orElseThrow().score().value();
      epoch = accuracy > highest ? report.epoch() : epoch;
      highest = Math.max(highest, accuracy);
    }
    return epoch;
  }

  private TrainingOutcome.Finished train(Map<String, Object> settings) throws IOException {
    recorder.clear();
    return train(job(new Hyperparameters(EPOCHS, 32, 0.001, 5, settings)));
  }

  private TrainingOutcome.Finished train(TrainingJob job) throws IOException {
    return (TrainingOutcome.Finished)
        new Trainer(System::nanoTime).train(job, recorder, () -> false, SteeringSource.none());
  }

  private TrainingJob job(Hyperparameters hyperparameters) {
    return TrainingJob.of(
        NetworkLayout.of(ModelType.MLP, ItemShape.of(28, 28), 10, hyperparameters),
        hyperparameters,
        training,
        few,
        test);
  }

  private static InMemorySplitData digits(int items, long seed) {
    try {
      return ChunkedSplits.inMemory(
          new SyntheticDigits(items, seed), LongStream.range(0, items).iterator());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static final class Recorder implements TrainingListener {
    final List<EpochReport> epochs = new ArrayList<>();
    final List<float[]> parameters = new ArrayList<>();
    final List<EarlyStopReport> stops = new ArrayList<>();
    float @org.jspecify.annotations.Nullable [] lastParameters;

    void clear() {
      epochs.clear();
      parameters.clear();
      stops.clear();
      lastParameters = null;
    }

    @Override
    public void epochDone(EpochReport report) {
      epochs.add(report);
    }

    @Override
    public void checkpointPossible(RunningTraining training, boolean epochEnded) {
      if (epochEnded) {
        parameters.add(((TrainingLoop) training).network().parameters());
      }
    }

    @Override
    public void stoppedEarly(EarlyStopReport stop) {
      stops.add(stop);
    }

    @Override
    public void beforeBestEpochRestored(RunningTraining training) {
      lastParameters = training.copyState().network().parameters().toArray();
    }
  }
}
