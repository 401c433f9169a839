package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.train.LocalHelpers.Behaviour;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.WorkerCountHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ParallelTrainingTest {
  private static final int ITEMS = 253;
  private static final List<Integer> UNITS = List.of(12, 9);

  private final Trainer trainer = new Trainer(System::nanoTime);
  private final InMemorySplitData training = digits(ITEMS, 1);
  private final InMemorySplitData held = digits(60, 2);

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void helpersChangeTheSpeedButNotTheResult(ModelType model) throws IOException {
    LocalHelpers helping = helpers(job(model), 3, Behaviour.ANSWERS);

    String hash = hash(train(job(model), helping));

    assertThat(helping.trainedShards).isEqualTo(2 * helping.rounds.size());
    assertThat(hash)
        .isEqualTo(hash(train(job(model), helpers(job(model), 3, Behaviour.TAKES_NOTHING))));
  }

  @ParameterizedTest
  @CsvSource({"MLP, adamw", "MLP, sgd", "CNN, adam", "LSTM, sgd"})
  void helpersTrainTheSameNetworkWithChosenHyperparameters(ModelType model, String optimizer)
      throws IOException {
    Map<String, Object> chosen =
        Map.of(
            "units",
            UNITS,
            "dropout",
            0.3,
            "optimizer",
            optimizer,
            "weightDecay",
            0.01,
            "classWeights",
            "balanced");
    TrainingJob job = job(model, new Hyperparameters(1, 6, 0.001, 5, chosen));

    String hash = hash(train(job, helpers(job, 2, Behaviour.ANSWERS)));

    assertThat(hash).isEqualTo(hash(train(job, helpers(job, 2, Behaviour.TAKES_NOTHING))));
  }

  @Test
  void helpersTrainTheSameResidualNetworkWithMuon() throws IOException {
    String layers =
        "whiten stride 2, relu, residual(conv 8 stride 2, batchnorm, relu, conv 8, batchnorm), relu";
    TrainingJob job =
        job(
            ModelType.CNN,
            new Hyperparameters(
                3,
                18,
                0.01,
                5,
                Map.of("layers", layers, "optimizer", "muon", "schedule", "linear")));

    TrainingOutcome.Finished helped = train(job, helpers(job, 2, Behaviour.ANSWERS));

    assertThat(helped.test().score().value()).as("guessing gets 0.1").isGreaterThan(0.3);
    assertThat(hash(helped)).isEqualTo(hash(train(job, helpers(job, 2, Behaviour.BREAKS_OFF))));
  }

  @Test
  void helpersFitTheSameColumnFeatures() throws IOException {
    Map<String, Object> chosen = Map.of("recipe", "tabular", "units", List.of(12));
    TrainingJob job = job(ModelType.MLP, new Hyperparameters(1, 6, 0.001, 5, chosen));
    int fixed = 2 * job.layout().itemShape().size();

    float[] alone = train(job, HelperWorkers.NONE).network().parameters();
    float[] together = train(job, helpers(job, 2, Behaviour.ANSWERS)).network().parameters();

    assertThat(together).startsWith(Arrays.copyOf(alone, fixed)).isNotEqualTo(alone);
  }

  /** With one iteration in each round, this holds only if the helpers' momentum counts, too. */
  @Test
  void sgdTrainsTheSameNetworkOnAnyNumberOfWorkers() throws IOException {
    Hyperparameters settings =
        new Hyperparameters(6, 64, 0.01, 5, Map.of("optimizer", "sgd", "units", List.of(9)));
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, ItemShape.of(28, 28), 10, settings);
    TrainingJob job = TrainingJob.of(layout, settings, digits(64, 1), held, held);

    float[] alone = train(job, HelperWorkers.NONE).network().parameters();
    float[] together = train(job, helpers(job, 4, Behaviour.ANSWERS)).network().parameters();

    assertThat(together).containsExactly(alone, within(1e-5f));
  }

  @ParameterizedTest
  @CsvSource({"MLP, 2", "CNN, 4", "LSTM, 2"})
  void eachIterationHasTheRateThatItHasOnOneWorker(ModelType model, int shards) throws IOException {
    TrainingJob job =
        job(
            model,
            new Hyperparameters(1, 6, 0.003, 5, Map.of("units", UNITS, "schedule", "cosine")));
    LearningRateSchedule alone = LearningRateSchedule.of(job.hyperparameters(), model, 43);
    LocalHelpers helping = helpers(job, shards, Behaviour.TAKES_NOTHING);

    train(job, helping);

    assertThat(helping.rounds.stream().flatMap(times -> times.round().learningRates().stream()))
        .isEqualTo(
            LongStream.range(0, 43).mapToObj(at -> alone.rate(0.003, (double) at, 1)).toList());
  }

  @Test
  void aHelperThatFailsDoesNotChangeTheResult() throws IOException {
    TrainingJob job = job(ModelType.CNN);
    String hash = hash(train(job, helpers(job, 3, Behaviour.ANSWERS)));

    LocalHelpers failing =
        new LocalHelpers(
            job,
            round -> 3,
            List.of(Behaviour.ANSWERS, Behaviour.NEVER_ANSWERS, Behaviour.BREAKS_OFF));

    assertThat(hash(train(job, failing))).isEqualTo(hash);
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void helpersAugmentAndScheduleLikeTheOwner(ModelType model) throws IOException {
    Map<String, Object> settings =
        Map.of("units", UNITS, "shift", 0.1, "rotation", 10, "mirror", true, "schedule", "cosine");
    TrainingJob job = job(model, new Hyperparameters(1, 6, 0.001, 5, settings));

    String hash = hash(train(job, helpers(job, 3, Behaviour.ANSWERS)));

    assertThat(hash)
        .isEqualTo(hash(train(job, helpers(job, 3, Behaviour.TAKES_NOTHING))))
        .isNotEqualTo(hash(train(job(model), helpers(job, 3, Behaviour.TAKES_NOTHING))));
  }

  @Test
  void oneWorkerTrainsAsWithoutHelpers() throws IOException {
    TrainingJob job = job(ModelType.MLP);

    TrainingOutcome.Finished alone = train(job, helpers(job, 1, Behaviour.ANSWERS));

    assertThat(hash(alone)).isEqualTo(hash(train(job, HelperWorkers.NONE)));
    assertThat(alone.workers()).isEmpty();
  }

  @Test
  void resumesWithinAnEpochWithTheSameResult() throws IOException {
    TrainingJob job = job(ModelType.CNN);
    String whole = hash(train(job, helpers(job, 2, Behaviour.ANSWERS)));
    AtomicInteger calls = new AtomicInteger();
    TrainingOutcome.Stopped stopped =
        (TrainingOutcome.Stopped)
            trainer.train(
                job,
                new TrainingListener() {},
                () -> calls.incrementAndGet() == 45,
                SteeringSource.none(),
                helpers(job, 2, Behaviour.ANSWERS));

    TrainingJob rest = job.resumingFrom(stopped.training().copyState(), List.of());

    assertThat(stopped.iteration()).isEqualTo(20);
    assertThat(hash(train(rest, helpers(rest, 2, Behaviour.ANSWERS)))).isEqualTo(whole);
  }

  @Test
  void recordsEachChangeOfTheNumberOfWorkers() throws IOException {
    TrainingJob job = job(ModelType.CNN);

    TrainingOutcome.Finished finished =
        train(job, new LocalHelpers(job, round -> round == 0 ? 2 : 3, List.of(Behaviour.ANSWERS)));

    assertThat(finished.workers())
        .containsExactly(new WorkerCountChange(1, 2), new WorkerCountChange(21, 3));
    assertThat(finished.iteration()).isEqualTo(43);
  }

  /** An earlier attempt with one worker can have applied it in the middle of a round. */
  @Test
  void repeatsSteeringAtItsIteration() throws IOException {
    HyperparameterRequest request =
        new HyperparameterRequest(SteerableHyperparameter.LEARNING_RATE, 0.01, 7);
    AppliedSteering recorded = new AppliedSteering(request, 0.01, 14);
    TrainingJob job = job(ModelType.CNN).withRecordedSteering(List.of(recorded));
    List<AppliedSteering> repeated = new ArrayList<>();
    TrainingListener listener =
        new TrainingListener() {
          @Override
          public void steeringApplied(AppliedSteering steering) {
            repeated.add(steering);
          }
        };

    trainer.train(
        job, listener, () -> false, SteeringSource.none(), helpers(job, 2, Behaviour.ANSWERS));

    assertThat(repeated).containsExactly(recorded);
  }

  @Test
  void aStoppedRoundLeavesNoChangeOfTheNumberOfWorkers() {
    List<Integer> next = new ArrayList<>(List.of(2, 1, 3));
    TrainingJob job = job(ModelType.MLP);
    WorkerCountHistory counts =
        new WorkerCountHistory(
            new LocalHelpers(job, round -> next.removeFirst(), List.of(Behaviour.ANSWERS)),
            List.of());

    counts.chooseForNextRound(0);
    counts.chooseForNextRound(0);
    assertThat(counts.changes()).isEmpty();

    counts.chooseForNextRound(10);
    assertThat(counts.changes()).containsExactly(new WorkerCountChange(11, 3));
  }

  @Test
  void manyWorkersTrainOnFiftyItems() throws IOException {
    Hyperparameters settings = Hyperparameters.of(15, 8, 0.001, 5);
    InMemorySplitData few = digits(50, 1);
    TrainingJob job =
        TrainingJob.of(
            NetworkLayout.of(ModelType.MLP, ItemShape.of(28, 28), 10, settings),
            settings,
            few,
            few,
            few);

    TrainingOutcome.Finished finished = train(job, helpers(job, 8, Behaviour.TAKES_NOTHING));

    assertThat(finished.test().score().value()).isGreaterThan(0.9);
  }

  private TrainingOutcome.Finished train(TrainingJob job, HelperWorkers helpers)
      throws IOException {
    return (TrainingOutcome.Finished)
        trainer.train(job, new TrainingListener() {}, () -> false, SteeringSource.none(), helpers);
  }

  private static LocalHelpers helpers(TrainingJob job, int shards, Behaviour behaviour) {
    return new LocalHelpers(job, round -> shards, List.of(behaviour));
  }

  private static String hash(TrainingOutcome.Finished outcome) {
    return ParameterHash.of(outcome.network());
  }

  private TrainingJob job(ModelType model) {
    return job(model, new Hyperparameters(1, 6, 0.001, 5, Map.of("units", UNITS)));
  }

  /** The last batch of an epoch has one item, so fewer than there are workers. */
  private TrainingJob job(ModelType model, Hyperparameters hyperparameters) {
    return TrainingJob.of(
        NetworkLayout.of(model, ItemShape.of(28, 28), 10, hyperparameters),
        hyperparameters,
        training,
        held,
        held);
  }

  private static InMemorySplitData digits(int items, long seed) {
    try {
      return ChunkedSplits.inMemory(
          new SyntheticDigits(items, seed), LongStream.range(0, items).iterator());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
