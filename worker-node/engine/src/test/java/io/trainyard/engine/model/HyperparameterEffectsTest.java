package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how each hyperparameter of the network changes the trained parameters. */
class HyperparameterEffectsTest {
  private static final int CLASSES = 3;
  private static final double RATE = 0.01;

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void dropoutChangesTrainingButNotPrediction(ModelType model) {
    Map<String, Object> dropout = Map.of("units", List.of(12, 8), "dropout", 0.5);
    Network dropping = network(model, dropout);
    Network whole = network(model, Map.of("units", List.of(12, 8)));
    Batch batch = RandomBatches.batch(whole, 16, 1);

    assertThat(dropping.predict(batch)).isEqualTo(whole.predict(batch));
    train(dropping, 3);
    train(whole, 3);
    assertThat(ParameterHash.of(dropping)).isNotEqualTo(ParameterHash.of(whole));
    assertThat(dropping.predict(batch)).isEqualTo(dropping.predict(batch));

    Network again = network(model, dropout);
    train(again, 3);
    assertThat(ParameterHash.of(again)).isEqualTo(ParameterHash.of(dropping));
  }

  @ParameterizedTest
  @CsvSource({"0.2", "0.75"})
  void dropoutSwitchesOffThisFractionOfTheUnits(double dropout) {
    int units = 4000;
    // With a single item, the output weights of a unit that is off do not change.
    Map<String, Object> wide = Map.of("units", List.of(units), "optimizer", "sgd");
    long on = changedOutputWeights(network(ModelType.MLP, wide), units);
    Map<String, Object> dropping =
        Map.of("units", List.of(units), "optimizer", "sgd", "dropout", dropout);

    long stillOn = changedOutputWeights(network(ModelType.MLP, dropping), units);

    assertThat(on).isGreaterThan(units / 4);
    assertThat((double) stillOn / on).isCloseTo(1 - dropout, within(0.05));
  }

  @ParameterizedTest
  @ValueSource(strings = {"resnet-8", "conv 8, relu, maxpool 2"})
  void dropoutWithoutDenseLayersActsLikeALastLayer(String layers) {
    Map<String, Object> given = Map.of("layers", layers, "dropout", 0.8);
    Hyperparameters submitted =
        TaskRequest.DEFAULTS.withAdditional(given).toSpec(ModelType.CNN).hyperparameters();
    float[] without = trained(Map.of("layers", layers));

    assertThat(trained(submitted.additional()))
        .isEqualTo(trained(Map.of("layers", layers + ", dropout 0.8")))
        .isNotEqualTo(without);
  }

  private static float[] trained(Map<String, Object> settings) {
    Network network = network(ModelType.CNN, settings);
    train(network, 2);
    return network.parameters();
  }

  private static long changedOutputWeights(Network network, int units) {
    float[] before = network.parameters();
    network.trainStep(RandomBatches.batch(network, 1, 1));
    float[] after = network.parameters();
    int first = before.length - CLASSES * (units + 1);
    long changed = 0;
    for (int unit = 0; unit < units; unit++) {
      changed += before[first + unit] != after[first + unit] ? 1 : 0;
    }
    return changed;
  }

  @ParameterizedTest
  @CsvSource({
    "MLP, adam",
    "MLP, adamw",
    "MLP, sgd",
    "CNN, adam",
    "CNN, adamw",
    "LSTM, adam",
    "LSTM, adamw"
  })
  void weightDecayMakesWeightsSmaller(ModelType model, String optimizer) {
    List<Integer> units = List.of(12, 8);
    Network free = network(model, Map.of("units", units, "optimizer", optimizer));
    Network decaying =
        network(model, Map.of("units", units, "optimizer", optimizer, "weightDecay", 0.5));

    double loss = train(free, 1);
    assertThat(train(decaying, 1)).as("loss without the penalty").isEqualTo(loss);
    train(free, 30);
    train(decaying, 30);

    assertThat(sumOfSquares(decaying)).isLessThan(0.95 * sumOfSquares(free));
  }

  /** See Loshchilov and Hutter, Decoupled Weight Decay Regularization, algorithm 2. */
  @Test
  void adamwSubtractsTheDecayAfterAdamsStep() {
    List<Integer> units = List.of(12);
    Network adam = network(ModelType.MLP, Map.of("units", units));
    Network adamw =
        network(ModelType.MLP, Map.of("units", units, "optimizer", "adamw", "weightDecay", 0.5));
    Network penalised = network(ModelType.MLP, Map.of("units", units, "weightDecay", 0.5));
    float[] before = adam.parameters();

    train(adam, 1);
    train(adamw, 1);
    train(penalised, 1);

    int weights = 12 * 64;
    for (int i = 0; i < weights; i++) {
      double expected = adam.parameters()[i] - RATE * 0.5 * before[i];
      assertThat((double) adamw.parameters()[i]).isCloseTo(expected, within(1e-7));
    }
    assertThat(moments(adamw)).isEqualTo(moments(adam)).isNotEqualTo(moments(penalised));
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void sgdLowersTheLoss(ModelType model) {
    Network network = network(model, Map.of("units", List.of(16), "optimizer", "sgd"));
    Batch batch = RandomBatches.batch(network, 16, 1);
    double first = network.trainStep(batch);
    for (int i = 0; i < 150; i++) {
      network.trainStep(batch);
    }

    assertThat(network.trainStep(batch)).isLessThan(0.8 * first);
  }

  @Test
  void sgdMovesOnWithItsMomentum() {
    Network network = network(ModelType.MLP, Map.of("units", List.of(12), "optimizer", "sgd"));
    train(network, 2);
    float[] velocity = moments(network);
    float[] before = network.parameters();
    network.setClassWeights(new float[CLASSES]);

    // Without any loss, the gradient is 0: v = 0.9 v, and the step is 0.9 v more.
    train(network, 1);

    assertThat(velocity).hasSameSizeAs(before);
    for (int i = 0; i < before.length; i++) {
      double moved = network.parameters()[i] - before[i];
      assertThat(moved).isCloseTo(0.81 * velocity[i], within(1e-6));
    }
  }

  @Test
  void classWeightsScaleTheLossOfTheirClass() {
    Network network = network(ModelType.MLP, Map.of());
    Batch batch = RandomBatches.batch(network, 1, 1);
    double usual = network(ModelType.MLP, Map.of()).trainStep(batch);
    float[] weights = {1, 1, 1};
    weights[batch.classOf(0)] = 2.5f;
    network.setClassWeights(weights);

    assertThat(network.trainStep(batch)).isCloseTo(2.5 * usual, within(1e-5));
    assertThat(network.dl4jConfigurationJson()).doesNotContain("weights\"");
  }

  private static double train(Network network, int steps) {
    double loss = 0;
    for (int i = 0; i < steps; i++) {
      loss = network.trainStep(RandomBatches.batch(network, 16, i));
    }
    return loss;
  }

  private static float[] moments(Network network) {
    return network.copyState().optimizerState().toArray();
  }

  private static double sumOfSquares(Network network) {
    double sum = 0;
    for (float weight : network.parameters()) {
      sum += weight * weight;
    }
    return sum;
  }

  private static Network network(ModelType model, Map<String, Object> chosen) {
    Hyperparameters hyperparameters = new Hyperparameters(1, 16, RATE, 3, chosen);
    ItemShape shape = model == ModelType.CNN ? ItemShape.of(12, 12) : ItemShape.of(8, 8);
    return Network.initialise(
        NetworkLayout.of(model, shape, CLASSES, hyperparameters), hyperparameters);
  }
}
