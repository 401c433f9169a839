package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each setting of the training loop gives the same result with interruptions as without. */
@Tag("long")
class ResumeWithSettingsTest {
  private static final int PER_EPOCH = 8;
  private static final SyntheticDigitChunks TRAINING = new SyntheticDigitChunks(250, 1);
  private static final SyntheticDigitChunks VALIDATION = new SyntheticDigitChunks(15, 2);
  private static final SyntheticDigitChunks TEST = new SyntheticDigitChunks(300, 3);
  private static final Map<String, Object> AUGMENTATION =
      Map.of("shift", 0.1, "rotation", 10, "zoom", 0.1, "mirror", true, "brightness", 0.2);

  static Stream<Arguments> settings() {
    return Stream.of(
        Arguments.of(ModelType.MLP, Map.of("schedule", "cosine", "warmupEpochs", 0.7)),
        Arguments.of(ModelType.MLP, Map.of("schedule", "step")),
        Arguments.of(ModelType.MLP, AUGMENTATION),
        Arguments.of(ModelType.CNN, AUGMENTATION),
        Arguments.of(ModelType.LSTM, AUGMENTATION),
        Arguments.of(ModelType.MLP, Map.of("keep", "best")),
        Arguments.of(ModelType.MLP, Map.of("patience", 2, "keep", "last")),
        Arguments.of(ModelType.MLP, Map.of("patience", 2)));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void interruptionsDoNotChangeTheResult(ModelType model, Map<String, Object> settings)
      throws IOException {
    TrainingJob job = job(model, settings);
    RecordedRun whole = new RecordedRun();
    RecordedRun interrupted = new RecordedRun();

    TrainingOutcome.Finished expected = whole.runToEnd(job, SteeringSource.none());
    TrainingOutcome.Finished resumed =
        interrupted.runToEnd(
            job,
            SteeringSource.none(),
            before(5),
            (phase, training, asked) ->
                phase == TrainingPhase.VALIDATE && training.progress().epochsDone() == 1,
            before(3 * PER_EPOCH + 2),
            (phase, training, asked) -> phase == TrainingPhase.TEST);

    assertThat(expected.epochs() < job.hyperparameters().epochs())
        .as("stopped early")
        .isEqualTo(settings.containsKey("patience"));
    assertThat(interrupted.reports()).isEqualTo(whole.reports());
    assertSame(resumed, expected);
  }

  @Test
  void stopDuringTheTestOfTheBestNetworkSavesTheLastOne() throws IOException {
    Map<String, Object> settings = Map.of("keep", "best", "units", List.of(128));
    TrainingJob job = job(ModelType.MLP, new Hyperparameters(20, 32, 0.005, 5, settings));
    RecordedRun run = new RecordedRun();
    TrainingOutcome.Finished expected = run.runToEnd(job, SteeringSource.none());
    assertThat(expected.best().orElseThrow().epoch())
        .as("the data must make this test useful")
        .isLessThan(job.hyperparameters().epochs());

    TrainingOutcome.Stopped stopped =
        (TrainingOutcome.Stopped)
            run.runAttempt(
                job,
                Optional.empty(),
                SteeringSource.none(),
                (phase, training, asked) -> phase == TrainingPhase.TEST && asked == 2);
    byte[] checkpoint = run.checkpointBytes(job, stopped.training());
    TrainingOutcome.Finished resumed =
        (TrainingOutcome.Finished)
            run.runAttempt(
                job,
                Optional.of(checkpoint),
                SteeringSource.none(),
                (phase, training, asked) -> false);

    assertThat(Checkpoints.read(checkpoint).state().network().parameters())
        .isNotEqualTo(expected.network().parameters());
    assertSame(resumed, expected);
  }

  @Test
  void steeringStretchesTheScheduleInTheSameWayAfterACrash() throws IOException {
    TrainingJob job = job(ModelType.MLP, Map.of("schedule", "cosine"));
    long[] iteration = {0};
    SteeringSource steering =
        () ->
            iteration[0] < 12
                ? List.of()
                : List.of(
                    new HyperparameterRequest(SteerableHyperparameter.EPOCHS, 7, 100),
                    new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 0.002, 101));
    TrainingOutcome.Finished expected =
        (TrainingOutcome.Finished)
            new RecordedRun()
                .runAttempt(job, Optional.empty(), steering, observed(iteration, Long.MAX_VALUE));
    iteration[0] = 0;

    TrainingOutcome.Finished resumed =
        new RecordedRun().runToEnd(job, steering, observed(iteration, 10), observed(iteration, 20));

    assertThat(resumed.hyperparameters().epochs()).isEqualTo(7);
    assertSame(resumed, expected);
  }

  private static void assertSame(
      TrainingOutcome.Finished resumed, TrainingOutcome.Finished expected) {
    assertThat(ParameterHash.of(resumed.network())).isEqualTo(ParameterHash.of(expected.network()));
    assertThat(resumed.network().copyState().optimizerState())
        .isEqualTo(expected.network().copyState().optimizerState());
    assertThat(resumed.epochs()).isEqualTo(expected.epochs());
    assertThat(resumed.iteration()).isEqualTo(expected.iteration());
    assertThat(resumed.best()).isEqualTo(expected.best());
    assertThat(resumed.validation()).isEqualTo(expected.validation());
    assertThat(resumed.test()).isEqualTo(expected.test());
  }

  /** Stops after an iteration, and passes the current one on to the steering. */
  private static RecordedRun.StopCondition observed(long[] iteration, long last) {
    return (phase, training, asked) -> {
      iteration[0] = training.progress().iteration();
      return phase == TrainingPhase.TRAIN && iteration[0] == last;
    };
  }

  private static RecordedRun.StopCondition before(long iteration) {
    return (phase, training, asked) ->
        phase == TrainingPhase.TRAIN && training.progress().iteration() == iteration - 1;
  }

  private static TrainingJob job(ModelType model, Map<String, Object> settings) {
    Map<String, Object> small = new HashMap<>(settings);
    small.put("units", List.of(model == ModelType.MLP ? 128 : 16));
    if (model == ModelType.CNN) {
      small.put("filters", List.of(8, 8));
    }
    return job(model, new Hyperparameters(model == ModelType.MLP ? 9 : 5, 32, 0.001, 5, small));
  }

  private static TrainingJob job(ModelType model, Hyperparameters hyperparameters) {
    return TrainingJob.of(
        NetworkLayout.of(model, ItemShape.of(28, 28), 10, hyperparameters),
        hyperparameters,
        TRAINING.inMemory(),
        VALIDATION.inMemory(),
        TEST.inMemory());
  }
}
