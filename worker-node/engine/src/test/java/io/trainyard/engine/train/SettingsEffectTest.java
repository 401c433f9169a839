package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks how schedules and augmentation change a training. */
class SettingsEffectTest {
  private static final double RATE = 0.001;

  private final InMemorySplitData training = digits(320, 1);
  private final InMemorySplitData held = digits(60, 2);

  @Test
  void cosineEndsWithTinySteps() throws IOException {
    List<Double> constant = steps(Map.of());
    List<Double> cosine = steps(Map.of("schedule", "cosine"));

    assertThat(cosine).hasSameSizeAs(constant);
    assertThat(cosine.get(0)).isEqualTo(constant.get(0));
    assertThat(cosine.getLast()).isLessThan(0.05 * constant.get(cosine.size() - 1));
  }

  @Test
  void warmUpBeginsWithASmallStep() throws IOException {
    // Adam's first step is as long as the learning rate.
    assertThat(steps(Map.of()).get(0)).isCloseTo(RATE, within(0.01 * RATE));
    assertThat(steps(Map.of("warmupEpochs", 0.5)).get(0)).isCloseTo(RATE / 5, within(0.01 * RATE));
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void onlyTrainingPicturesAreChanged(ModelType model) throws IOException {
    Map<String, Object> changes = Map.of("shift", 0.2, "rotation", 20, "mirror", true);
    TrainingOutcome.Finished plain = train(model, Map.of(), new TrainingListener() {});
    TrainingOutcome.Finished changed = train(model, changes, new TrainingListener() {});

    assertThat(changed.trainLoss()).as("harder to learn").isGreaterThan(plain.trainLoss());
    assertThat(changed.test()).isEqualTo(evaluate(changed.network()));
    assertThat(changed.validation()).contains(changed.test());
  }

  @ParameterizedTest
  @CsvSource({"keep, last, false", "keep, best, true", "patience, 5, true"})
  void mirrorImagesCountInEachScoreThatCanBeTheModels(
      String key, String value, boolean inFirstEpoch) throws IOException {
    Object typed = HyperparameterCatalog.find(key).orElseThrow().fromText(value);
    List<Double> released = new ArrayList<>();
    List<Double> averaged = new ArrayList<>();

    TrainingOutcome.Finished before =
        train(ModelType.MLP, Map.of(key, typed, "mirror", true), validationLosses(released));
    TrainingOutcome.Finished now =
        train(
            ModelType.MLP,
            Map.of(key, typed, "mirror", true, "averagedAnswers", true),
            validationLosses(averaged));

    assertThat(now.trainLoss()).isEqualTo(before.trainLoss());
    assertThat(!averaged.get(0).equals(released.get(0))).isEqualTo(inFirstEpoch);
    assertThat(now.test()).isEqualTo(evaluate(now.network())).isNotEqualTo(before.test());
    assertThat(now.network().layout().target().evaluate(now.heldOut()).loss())
        .isCloseTo(now.test().loss(), within(1e-6));
  }

  @Test
  void theOutOfFoldPredictionsAreAveragedWithMirrorImages() throws IOException {
    Map<String, Object> settings = Map.of("folds", 2, "mirror", true, "averagedAnswers", true);
    TrainingOutcome.Finished finished = train(ModelType.MLP, settings, new TrainingListener() {});
    HeldOutPrediction first =
        finished.heldOut().stream()
            .filter(item -> item.split() == Split.TRAINING && item.index() == 0)
            .findFirst()
            .orElseThrow();
    Network network = finished.networks().get(first.fold());
    Batch batch = network.newBatch(1);
    try (BatchLoader items = training.inOrder()) {
      assertThat(items.next(batch)).isTrue();
    }

    assertThat(first.outputs())
        .containsExactly(network.predict(batch), within(1e-5f))
        .isNotEqualTo(network.predictInOnePass(batch));
  }

  private static TrainingListener validationLosses(List<Double> losses) {
    return new TrainingListener() {
      @Override
      public void epochDone(EpochReport report) {
        losses.add(report.validation().orElseThrow().loss());
      }
    };
  }

  @Test
  void theAdamwFactorLengthensOnlyTheStepsThatMuonDoesNotMake() throws IOException {
    float[] plain = firstStep(1);
    float[] faster = firstStep(3);

    int hiddenWeight = 8 * 400;
    int outputBias = plain.length - 1;
    assertThat(Math.abs(plain[hiddenWeight])).isGreaterThan(1e-6f);
    assertThat(faster[hiddenWeight] / plain[hiddenWeight]).isCloseTo(1, within(0.01f));
    assertThat(faster[outputBias] / plain[outputBias]).isCloseTo(3, within(0.01f));
  }

  private float[] firstStep(double adamwFactor) throws IOException {
    Map<String, Object> settings =
        Map.of("units", List.of(16), "optimizer", "muon", "adamwFactor", adamwFactor);
    Network network = Network.initialise(layout(settings), hyperparameters(settings));
    float[] step = network.parameters();
    Batch batch = network.newBatch(32);
    try (BatchLoader items = training.inOrder()) {
      items.next(batch);
    }
    network.trainStep(batch);
    float[] after = network.parameters();
    for (int i = 0; i < step.length; i++) {
      step[i] -= after[i];
    }
    return step;
  }

  /** The largest change of a parameter in each iteration. */
  private List<Double> steps(Map<String, Object> settings) throws IOException {
    List<float[]> parameters = new ArrayList<>();
    parameters.add(Network.initialise(layout(settings), hyperparameters(settings)).parameters());
    train(
        ModelType.MLP,
        settings,
        new TrainingListener() {
          @Override
          public void checkpointPossible(RunningTraining running, boolean epochEnded) {
            if (!epochEnded) {
              parameters.add(((TrainingLoop) running).network().parameters());
            }
          }
        });
    List<Double> steps = new ArrayList<>();
    for (int i = 1; i < parameters.size(); i++) {
      double largest = 0;
      for (int k = 0; k < parameters.get(i).length; k++) {
        largest = Math.max(largest, Math.abs(parameters.get(i)[k] - parameters.get(i - 1)[k]));
      }
      steps.add(largest);
    }
    return steps;
  }

  private EvaluationResult evaluate(Network network) throws IOException {
    Evaluator result = new ClassificationTarget(10, 0).newEvaluator();
    Batch batch = network.newBatch(256);
    try (BatchLoader items = held.inOrder()) {
      while (items.next(batch)) {
        result.add(batch, network.predict(batch));
      }
    }
    return result.result();
  }

  private TrainingOutcome.Finished train(
      ModelType model, Map<String, Object> settings, TrainingListener listener) throws IOException {
    Hyperparameters hyperparameters = hyperparameters(settings);
    NetworkLayout layout = NetworkLayout.of(model, ItemShape.of(28, 28), 10, hyperparameters);
    TrainingJob job = TrainingJob.of(layout, hyperparameters, training, held, held);
    return (TrainingOutcome.Finished)
        new Trainer(System::nanoTime).train(job, listener, () -> false, SteeringSource.none());
  }

  private static NetworkLayout layout(Map<String, Object> settings) {
    return NetworkLayout.of(ModelType.MLP, ItemShape.of(28, 28), 10, hyperparameters(settings));
  }

  private static Hyperparameters hyperparameters(Map<String, Object> settings) {
    return new Hyperparameters(2, 32, RATE, 5, settings);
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
