package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadCountTest {
  /** The sizes end within tiles and blocks, and the largest batch takes two slices. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MLP  | 33 | 34 | 1 | {"units":[301,170],"dropout":0.2}
          MLP  | 33 | 34 | 1 | {"units":[1001],"optimizer":"sgd"}
          MLP  | 9  | 11 | 1 | {"units":[300,257],"recipe":"tabular"}
          CNN  | 22 | 23 | 3 | {"filters":[17,33],"units":[99],"weightDecay":0.1}
          LSTM | 12 | 7  | 2 | {"units":[70,33]}
          """)
  void trainsAndPredictsTheSameBitsOnAnyNumberOfThreads(
      ModelType model, int rows, int columns, int channels, String options) throws IOException {
    Hyperparameters settings = FastPathTest.settings(options);
    NetworkLayout layout =
        NetworkLayout.of(model, ItemShape.of(rows, columns, channels), 3, settings);

    String alone = trainOn(1, layout, settings);

    assertThat(List.of(2, 5, 16))
        .allSatisfy(threads -> assertThat(trainOn(threads, layout, settings)).isEqualTo(alone));
  }

  private static String trainOn(int count, NetworkLayout layout, Hyperparameters settings) {
    try (ComputeThreads threads = new ComputeThreads(count)) {
      ComputeThreads before = threads.install();
      Network network = Network.initialise(layout, settings);
      try {
        for (int items : new int[] {128, 7, 203, 61, 128}) {
          network.trainStep(RandomBatches.batch(network, items, items));
        }
        float[] predictions = network.predict(RandomBatches.batch(network, 150, 1));
        return ParameterHash.of(network) + Arrays.hashCode(predictions);
      } finally {
        network.release();
        before.install();
      }
    }
  }
}
