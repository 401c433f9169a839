package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChosenHyperparametersTest {
  private static final int STOP_AFTER = 7;

  private final Trainer trainer = new Trainer(System::nanoTime);

  @ParameterizedTest
  @CsvSource({
    "MLP, sgd, false",
    "MLP, adamw, true",
    "CNN, adam, false",
    "CNN, sgd, true",
    "LSTM, sgd, false"
  })
  void aRunResumesExactly(ModelType model, String optimizer, boolean streamed) throws IOException {
    TrainingJob job = job(model, optimizer, streamed);
    AtomicInteger asked = new AtomicInteger();
    TrainingOutcome.Stopped stopped =
        (TrainingOutcome.Stopped)
            trainer.train(
                job,
                new TrainingListener() {},
                () -> asked.incrementAndGet() == STOP_AFTER,
                SteeringSource.none());
    TrainingCheckpoint taken =
        TrainingCheckpoint.of(
            "run-1", 1, RecordedRun.provenance(job), stopped.training().copyState());

    TrainingCheckpoint read = Checkpoints.read(SampleCheckpoints.bytes(taken));

    assertThat(read.iteration()).isPositive();
    read.checkFits("run-1", RecordedRun.provenance(job));
    assertThat(hash(job.resumingFrom(read.state(), List.of()))).isEqualTo(hash(job));
  }

  private String hash(TrainingJob job) throws IOException {
    TrainingOutcome outcome =
        trainer.train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
    return ParameterHash.of(((TrainingOutcome.Finished) outcome).network());
  }

  private static TrainingJob job(ModelType model, String optimizer, boolean streamed) {
    Map<String, Object> chosen =
        Map.of(
            "units",
            List.of(12, 9),
            "dropout",
            0.3,
            "optimizer",
            optimizer,
            "weightDecay",
            0.01,
            "classWeights",
            "balanced");
    Hyperparameters hyperparameters = new Hyperparameters(2, 32, 0.001, 5, chosen);
    SyntheticDigitChunks digits = new SyntheticDigitChunks(250, 1);
    SplitData training = streamed ? digits.streamed(Runnable::run) : digits.inMemory();
    SplitData held = new SyntheticDigitChunks(40, 2).inMemory();
    return TrainingJob.of(
        NetworkLayout.of(model, ItemShape.of(28, 28), 10, hyperparameters),
        hyperparameters,
        training,
        held,
        held);
  }
}
