package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.engine.train.folds.FoldWorkers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Whole runs of a network with frozen filters, running statistics and Muon, whose optimizer state
 * has several groups and covers only some of the parameters.
 */
class ResidualNetworkRunTest {
  private static final String LAYERS =
      "whiten stride 2, relu, residual(conv 8 stride 2, batchnorm, relu, conv 8, batchnorm), relu";

  private final TrainingJob job = job(1);
  private final AtomicLong iteration = new AtomicLong();

  @Test
  void pausesDoNotChangeTheResult() throws IOException {
    RecordedRun whole = new RecordedRun();
    RecordedRun paused = new RecordedRun();

    TrainingOutcome.Finished expected = whole.runToEnd(job, SteeringSource.none());
    TrainingOutcome.Finished resumed =
        paused.runToEnd(
            job,
            SteeringSource.none(),
            after(2),
            (phase, training, asked) -> phase == TrainingPhase.VALIDATE,
            after(7));

    assertThat(expected.test().score().value()).as("guessing gets 0.1").isGreaterThan(0.25);
    assertThat(resumed.network().copyState()).isEqualTo(expected.network().copyState());
    assertThat(paused.reports()).isEqualTo(whole.reports());
  }

  @Test
  void theThreadsDoNotChangeTheResult() throws IOException {
    assertThat(parametersOn(3)).isEqualTo(parametersOn(1));
  }

  @Test
  void aSteeredRateAppliesToMuonAndSurvivesAPause() throws IOException {
    var request = new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 1e-6, 100);
    SteeringSource steering = () -> iteration.get() < 3 ? List.of() : List.of(request);
    RecordedRun run = new RecordedRun();

    var steered =
        (TrainingOutcome.Stopped) run.runAttempt(job, Optional.empty(), steering, after(5));
    byte[] checkpoint = run.checkpointBytes(job, steered.training());
    var end =
        (TrainingOutcome.Finished)
            run.runAttempt(job, Optional.of(checkpoint), steering, after(-1));

    assertThat(filtersOf(end.network().copyState()))
        .containsExactly(filtersOf(steered.training().copyState().network()), within(1e-3f));
  }

  @Test
  void foldsResumeFromTheirCheckpointWithTheSameResult() throws IOException {
    TrainingJob folds = job(2);
    var expected = (TrainingOutcome.Finished) trainFolds(folds, false);

    var stopped = (TrainingOutcome.Stopped) trainFolds(folds, true);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    CheckpointFile.write(
        TrainingCheckpoint.of(
            "run-1", 1, RecordedRun.provenance(folds), stopped.training().copyState()),
        file);
    var resumed =
        (TrainingOutcome.Finished)
            trainFolds(
                folds.resumingFrom(Checkpoints.read(file.toByteArray()).state(), List.of()), false);

    assertThat(stopped.iteration()).isBetween(1L, expected.iteration() - 1);
    assertThat(resumed.networks().stream().map(Network::copyState))
        .hasSize(2)
        .isEqualTo(expected.networks().stream().map(Network::copyState).toList());
  }

  private static TrainingOutcome trainFolds(TrainingJob folds, boolean pauses) throws IOException {
    AtomicBoolean stop = new AtomicBoolean();
    TrainingListener listener =
        new TrainingListener() {
          @Override
          public void epochDone(EpochReport report) {
            stop.set(pauses);
          }
        };
    FoldTrainer trainer = new FoldTrainer(folds, "owner", System::nanoTime);
    return new Trainer(System::nanoTime)
        .trainFolds(
            folds, listener, stop::get, SteeringSource.none(), trainer, FoldWorkers.local(trainer));
  }

  /** Returns the first filters that Muon trains. They follow the frozen ones. */
  private float[] filtersOf(NetworkState state) {
    NamedParameter filters =
        job.layout().description().tensors().stream()
            .filter(NamedParameter::isTrained)
            .findFirst()
            .orElseThrow();
    return state.parameters().slice((int) filters.offset(), (int) filters.size()).toArray();
  }

  private FloatArray parametersOn(int count) throws IOException {
    try (ComputeThreads threads = new ComputeThreads(count)) {
      ComputeThreads before = threads.install();
      try {
        return new RecordedRun().runToEnd(job, SteeringSource.none()).network().copyParameters();
      } finally {
        before.install();
      }
    }
  }

  private RecordedRun.StopCondition after(long last) {
    return (phase, training, asked) -> {
      iteration.set(training.progress().iteration());
      return phase == TrainingPhase.TRAIN && iteration.get() == last;
    };
  }

  /** A batch has two groups for batch normalization, and the last of an epoch has one item. */
  private static TrainingJob job(int folds) {
    Map<String, Object> chosen =
        Map.of(
            "layers",
            LAYERS,
            "optimizer",
            "muon",
            "schedule",
            "linear",
            "warmupEpochs",
            0.5,
            "labelSmoothing",
            0.1,
            "clipNorm",
            1.0,
            "shift",
            0.05,
            "folds",
            folds);
    Hyperparameters settings = new Hyperparameters(3, 48, 0.01, 5, chosen);
    return TrainingJob.of(
        NetworkLayout.of(ModelType.CNN, ItemShape.of(28, 28), 10, settings),
        settings,
        new SyntheticDigitChunks(193, 1).inMemory(),
        new SyntheticDigitChunks(30, 2).inMemory(),
        new SyntheticDigitChunks(100, 3).inMemory());
  }
}
