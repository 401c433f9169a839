package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nd4j.linalg.api.ndarray.INDArray;

class NetworkTest {
  private static final int ITEMS = 16;

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void hasAsManyParametersAsItsLayoutSays(ModelType model) {
    NetworkLayout odd =
        NetworkLayout.of(model, ItemShape.of(13, 17, 3), 7, Hyperparameters.defaultsOf(model));

    assertThat(Network.initialise(odd, RandomBatches.settings(0.001, 1)).parameterCount())
        .isEqualTo(odd.parameterCount());
    assertThat(RandomBatches.network(model).parameterCount())
        .isEqualTo(RandomBatches.mnist(model).parameterCount());
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void trainsTheSameParametersFromTheSameSeed(ModelType model) {
    String first = hashAfter(RandomBatches.network(model), 0, 6);

    assertThat(hashAfter(RandomBatches.network(model), 0, 6)).isEqualTo(first);
    assertThat(
            hashAfter(
                Network.initialise(RandomBatches.mnist(model), RandomBatches.settings(0.001, 12)),
                0,
                6))
        .isNotEqualTo(first);
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void resumesFromACopyAsIfItHadNeverStopped(ModelType model) {
    String whole = hashAfter(RandomBatches.network(model), 0, 8);
    Network interrupted = RandomBatches.network(model);
    hashAfter(interrupted, 0, 4);

    Network resumed =
        Network.initialise(
            RandomBatches.mnist(model), RandomBatches.settings(0.001, RandomBatches.SEED));
    resumed.restore(interrupted.copyState());

    assertThat(resumed.iteration()).isEqualTo(4);
    assertThat(hashAfter(resumed, 4, 8)).isEqualTo(whole);
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void changesTheLearningRateOfEveryLayerAndKeepsTheMoments(ModelType model) {
    Network changed = RandomBatches.network(model);
    hashAfter(changed, 0, 3);
    Network fresh =
        Network.initialise(
            RandomBatches.mnist(model), RandomBatches.settings(0.01, RandomBatches.SEED));
    fresh.restore(changed.copyState());

    changed.setLearningRate(0.01);

    assertThat(changed.copyState().optimizerState()).isEqualTo(fresh.copyState().optimizerState());
    assertThat(hashAfter(changed, 3, 6)).isEqualTo(hashAfter(fresh, 3, 6));
    assertThat(changed.learningRate()).isEqualTo(0.01);
    assertThat(changed.dl4jConfigurationJson()).contains("0.01").doesNotContain("0.001");
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void trainingDoesNotChangeACopiedState(ModelType model) {
    Network network = RandomBatches.network(model);
    hashAfter(network, 0, 1);
    NetworkState copy = network.copyState();
    FloatArray parameters = copy.parameters().copy();

    hashAfter(network, 1, 2);

    assertThat(copy.parameters()).isEqualTo(parameters);
    assertThat(network.copyState().parameters()).isNotEqualTo(parameters);
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void releasesAllThatTrainingNeeds(ModelType model) {
    Network network = RandomBatches.network(model);
    hashAfter(network, 0, 1);
    List<INDArray> arrays =
        List.of(
            network.dl4j().model().params(),
            network.dl4j().gradients(),
            network.dl4j().updater().getStateViewArray());

    network.release();
    network.release();

    assertThat(arrays).allMatch(INDArray::wasClosed);
    assertThatThrownBy(network::parameters).hasMessage("the network was released");
  }

  @Test
  void acceptsZeroAsASeed() {
    NetworkLayout layout = RandomBatches.mnist(ModelType.LSTM);

    assertThat(ParameterHash.of(Network.initialise(layout, RandomBatches.settings(0.001, 0))))
        .isEqualTo(ParameterHash.of(Network.initialise(layout, RandomBatches.settings(0.001, 0))))
        .isNotEqualTo(
            ParameterHash.of(Network.initialise(layout, RandomBatches.settings(0.001, 1))));
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void predictsProbabilities(ModelType model) {
    Network network = RandomBatches.network(model);

    float[] probabilities = network.predict(RandomBatches.batch(network, 3, 1));

    assertThat(probabilities).hasSize(30);
    for (int item = 0; item < 3; item++) {
      double sum = 0;
      for (int i = 0; i < 10; i++) {
        assertThat(probabilities[item * 10 + i]).isBetween(0f, 1f);
        sum += probabilities[item * 10 + i];
      }
      assertThat(sum).isCloseTo(1, org.assertj.core.data.Offset.offset(1e-5));
    }
  }

  @Test
  void rejectsTheStateOfAnotherNetwork() {
    Network mlp = RandomBatches.network(ModelType.MLP);
    Network lstm = RandomBatches.network(ModelType.LSTM);

    assertThatThrownBy(() -> mlp.restore(lstm.copyState()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("535818 parameters");
  }

  private static String hashAfter(Network network, int from, int to) {
    for (int i = from; i < to; i++) {
      // Some batches are smaller, as at the end of an epoch.
      network.trainStep(RandomBatches.batch(network, i % 3 == 2 ? 5 : ITEMS, i));
    }
    return ParameterHash.of(network);
  }
}
