package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An interrupted training ends with the same parameters and reports as an uninterrupted one. */
@Tag("long")
class ResumeTest {
  private static final int PER_EPOCH = 8;
  private static final SyntheticDigitChunks TRAINING = new SyntheticDigitChunks(250, 1);

  /** More than one batch of an evaluation, so that a test can stop between two. */
  private static final SyntheticDigitChunks HELD_OUT = new SyntheticDigitChunks(300, 2);

  /** Several tests compare their result with the same uninterrupted training. */
  private static final Map<Variant, Uninterrupted> UNINTERRUPTED = new HashMap<>();

  private record Variant(ModelType model, boolean streamed) {}

  private record Uninterrupted(TrainingOutcome.Finished outcome, List<String> reports) {}

  private final ExecutorService fetcher = Executors.newSingleThreadExecutor();

  @AfterEach
  void stop() {
    fetcher.shutdownNow();
  }

  static Stream<Arguments> modelsAndPaths() {
    return Stream.of(ModelType.values())
        .flatMap(model -> Stream.of(Arguments.of(model, true), Arguments.of(model, false)));
  }

  @ParameterizedTest(name = "{0}, streamed: {1}")
  @MethodSource("modelsAndPaths")
  void resumesInTheMiddleOfAnEpochAndAgainInTheNext(ModelType model, boolean streamed)
      throws IOException {
    assertSame(model, streamed, before(5), before(PER_EPOCH + 3));
  }

  /** Only large layers are split among threads. */
  @ParameterizedTest
  @EnumSource(ModelType.class)
  void resumesANetworkOfTheDefaultSize(ModelType model) throws IOException {
    TrainingJob job =
        job(model, false, Hyperparameters.of(2, 32, 0.001, 5), new SyntheticDigitChunks(40, 2));

    assertSame(job, uninterrupted(job), before(5), before(PER_EPOCH + 1), before(PER_EPOCH + 3));
  }

  @ParameterizedTest(name = "{0}, streamed: {1}")
  @MethodSource("modelsAndPaths")
  void resumesBetweenTwoEpochs(ModelType model, boolean streamed) throws IOException {
    assertSame(model, streamed, before(PER_EPOCH + 1));
  }

  @ParameterizedTest(name = "{0}, streamed: {1}")
  @MethodSource("modelsAndPaths")
  void resumesDuringValidation(ModelType model, boolean streamed) throws IOException {
    assertSame(
        model,
        streamed,
        (phase, training, asked) -> phase == TrainingPhase.VALIDATE && asked == 2,
        (phase, training, asked) ->
            phase == TrainingPhase.VALIDATE && training.progress().epochsDone() == 1);
  }

  @ParameterizedTest(name = "{0}, streamed: {1}")
  @MethodSource("modelsAndPaths")
  void resumesDuringTheTestWithoutTrainingMore(ModelType model, boolean streamed)
      throws IOException {
    assertSame(
        model, streamed, (phase, training, asked) -> phase == TrainingPhase.TEST && asked == 2);
  }

  @ParameterizedTest(name = "{0}, streamed: {1}")
  @MethodSource("modelsAndPaths")
  void resumesAfterAStopWhileSkippingTrainedItems(ModelType model, boolean streamed)
      throws IOException {
    TrainingJob job = job(model, streamed);
    RecordedRun run = new RecordedRun();
    TrainingOutcome.Stopped first =
        (TrainingOutcome.Stopped)
            run.runAttempt(job, Optional.empty(), SteeringSource.none(), before(6));
    byte[] checkpoint = run.checkpointBytes(job, first.training());
    int[] asked = {0};

    TrainingOutcome second =
        new Trainer(System::nanoTime)
            .train(
                job.resumingFrom(Checkpoints.read(checkpoint).state(), List.of()),
                new TrainingListener() {},
                () -> ++asked[0] == 3,
                SteeringSource.none());

    byte[] again = run.checkpointBytes(job, ((TrainingOutcome.Stopped) second).training());
    assertThat(Checkpoints.read(again).state().progress().epoch().iterations()).isEqualTo(5);
    TrainingOutcome.Finished resumed =
        (TrainingOutcome.Finished)
            run.runAttempt(job, Optional.of(again), SteeringSource.none(), never());
    assertThat(hash(resumed)).isEqualTo(hash(uninterrupted(model, streamed).outcome()));
  }

  @ParameterizedTest(name = "{0}, streamed: {1}")
  @MethodSource("modelsAndPaths")
  void appliesSteeringAgainAfterACrash(ModelType model, boolean streamed) throws IOException {
    TrainingJob job = job(model, streamed);
    ScriptedSteering steering = new ScriptedSteering();
    RecordedRun whole = new RecordedRun();
    String bits =
        hash(
            ((TrainingOutcome.Finished)
                whole.runAttempt(job, Optional.empty(), steering, steering.at(never()))));

    RecordedRun crashed = new RecordedRun();
    byte[][] kept = new byte[1][];
    // The state is copied after 6 iterations, and the worker is lost after 13. The second and third
    // request were applied in between; only they are still pending when the training resumes.
    crashed.runAttempt(
        job,
        Optional.empty(),
        steering,
        steering.at((phase, training, asked) -> {
          if (training.progress().iteration() == 6 && kept[0] == null) {
            kept[0] = bytes(crashed, job, training);
          }
          return training.progress().iteration() == 13;
        }));
    TrainingOutcome.Finished resumed =
        (TrainingOutcome.Finished)
            crashed.runAttempt(
                job,
                Optional.of(kept[0]),
                () -> List.of(ScriptedSteering.FASTER_STILL, ScriptedSteering.SHORTER),
                never());

    assertThat(hash(resumed)).isEqualTo(bits);
    assertThat(crashed.reports()).isEqualTo(whole.reports());
    assertThat(resumed.hyperparameters())
        .isEqualTo(new Hyperparameters(2, 32, 0.004, 5, smallLayers(model)));
    assertThat(whole.steered()).extracting(s -> s.iteration()).containsExactly(4L, 9L, 12L);
  }

  @ParameterizedTest(name = "{0}, streamed: {1}")
  @MethodSource("modelsAndPaths")
  void continuingInAnotherRunEqualsTrainingForMoreEpochs(ModelType model, boolean streamed)
      throws IOException {
    TrainingJob three = job(model, streamed);
    TrainingJob two =
        TrainingJob.of(
            three.layout(),
            three.hyperparameters().withEpochs(2),
            three.training(),
            three.validation(),
            three.test());

    TrainingOutcome.Finished parent = new RecordedRun().runToEnd(two, SteeringSource.none());
    TrainingOutcome.Finished child =
        new RecordedRun()
            .runToEnd(three.continuingFrom(parent.network().copyState()), SteeringSource.none());

    assertThat(child.iteration()).isEqualTo(3 * PER_EPOCH);
    assertThat(hash(child)).isEqualTo(hash(uninterrupted(model, streamed).outcome()));
  }

  /** Sends steering requests at certain iterations. */
  private static final class ScriptedSteering implements SteeringSource {
    private static final HyperparameterRequest FASTER =
        new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 0.002, 100);
    private static final HyperparameterRequest SHORTER =
        new HyperparameterRequest(SteerableHyperparameter.EPOCHS, 2, 101);
    private static final HyperparameterRequest FASTER_STILL =
        new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 0.004, 102);
    private long iteration;

    /** Uses the stop condition to observe the iteration. */
    RecordedRun.StopCondition at(RecordedRun.StopCondition stopCondition) {
      iteration = 0;
      return (phase, training, asked) -> {
        iteration = training.progress().iteration();
        return stopCondition.isMet(phase, training, asked);
      };
    }

    @Override
    public List<HyperparameterRequest> newestRequests() {
      if (iteration < 3) {
        return List.of();
      }
      if (iteration < 8) {
        return List.of(FASTER);
      }
      return iteration < 11 ? List.of(FASTER, SHORTER) : List.of(FASTER_STILL, SHORTER);
    }
  }

  private void assertSame(
      ModelType model, boolean streamed, RecordedRun.StopCondition... stopConditions)
      throws IOException {
    assertSame(job(model, streamed), uninterrupted(model, streamed), stopConditions);
  }

  private static void assertSame(
      TrainingJob job, Uninterrupted whole, RecordedRun.StopCondition... stopConditions)
      throws IOException {
    RecordedRun interrupted = new RecordedRun();

    TrainingOutcome.Finished expected = whole.outcome();
    TrainingOutcome.Finished resumed =
        interrupted.runToEnd(job, SteeringSource.none(), stopConditions);

    assertThat(hash(resumed)).isEqualTo(hash(expected));
    assertThat(interrupted.reports()).isEqualTo(whole.reports());
    assertThat(resumed.iteration()).isEqualTo(expected.iteration());
    assertThat(resumed.trainLoss()).isEqualTo(expected.trainLoss());
    assertThat(resumed.validation()).isEqualTo(expected.validation());
    assertThat(resumed.test()).isEqualTo(expected.test());
  }

  private Uninterrupted uninterrupted(ModelType model, boolean streamed) throws IOException {
    Variant variant = new Variant(model, streamed);
    Uninterrupted known = UNINTERRUPTED.get(variant);
    if (known == null) {
      known = uninterrupted(job(model, streamed));
      UNINTERRUPTED.put(variant, known);
    }
    return known;
  }

  private static Uninterrupted uninterrupted(TrainingJob job) throws IOException {
    RecordedRun run = new RecordedRun();
    TrainingOutcome.Finished outcome = run.runToEnd(job, SteeringSource.none());
    return new Uninterrupted(outcome, run.reports());
  }

  private static byte[] bytes(RecordedRun run, TrainingJob job, RunningTraining training) {
    try {
      return run.checkpointBytes(job, training);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static RecordedRun.StopCondition before(long iteration) {
    return (phase, training, asked) ->
        phase == TrainingPhase.TRAIN && training.progress().iteration() == iteration - 1;
  }

  private static RecordedRun.StopCondition never() {
    return (phase, training, asked) -> false;
  }

  private static String hash(TrainingOutcome.Finished outcome) {
    return ParameterHash.of(outcome.network());
  }

  /** The layers are small, because where a training can stop does not depend on their sizes. */
  private static Map<String, Object> smallLayers(ModelType model) {
    return switch (model) {
      case MLP -> Map.of("units", List.of(32, 16));
      case CNN -> Map.of("filters", List.of(4, 8), "units", List.of(16));
      case LSTM -> Map.of("units", List.of(16));
    };
  }

  private TrainingJob job(ModelType model, boolean streamed) {
    return job(model, streamed, new Hyperparameters(3, 32, 0.001, 5, smallLayers(model)), HELD_OUT);
  }

  private TrainingJob job(
      ModelType model,
      boolean streamed,
      Hyperparameters hyperparameters,
      SyntheticDigitChunks held) {
    return TrainingJob.of(
        NetworkLayout.of(model, ItemShape.of(28, 28), 10, hyperparameters),
        hyperparameters,
        streamed ? TRAINING.streamed(fetcher) : TRAINING.inMemory(),
        streamed ? held.streamed(fetcher) : held.inMemory(),
        streamed ? held.streamed(fetcher) : held.inMemory());
  }
}
