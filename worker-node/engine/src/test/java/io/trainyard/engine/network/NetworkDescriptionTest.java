package io.trainyard.engine.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class NetworkDescriptionTest {
  private static NetworkDescription of(
      ModelType model, ItemShape item, Map<String, Object> settings) {
    return NetworkLayout.of(model, item, 10, new Hyperparameters(1, 16, 0.001, 1, settings))
        .description();
  }

  private static NetworkDescription cnn(int side, int channels, String layers) {
    return of(ModelType.CNN, ItemShape.of(side, side, channels), Map.of("layers", layers));
  }

  @Test
  void leNetHasThePublishedShapesAndParameters() {
    NetworkDescription network = cnn(28, 1, "lenet-5");

    assertThat(network.parameterCount()).isEqualTo(61_706);
    assertThat(network.layers())
        .filteredOn(layer -> layer.parameterCount() > 0)
        .extracting(layer -> layer.name() + " " + layer.output())
        .containsExactly("conv1 6x28x28", "conv2 16x10x10", "dense1 120", "dense2 84", "output 10");
  }

  @Test
  void aBlockThatChangesTheShapeGetsAProjectionThatUsersCannotEdit() {
    List<LayerView> rows = cnn(9, 3, "residual(conv 8 stride 2, batchnorm), relu").views();

    assertThat(rows).extracting(LayerView::number).containsExactly(1, 2, 3, null, null, 4, null);
    assertThat(rows)
        .filteredOn(LayerView::shortcut)
        .extracting(LayerView::text)
        .containsExactly("conv 8 1x1 stride 2", "batchnorm");
    assertThat(rows.get(1).parameters()).as("no bias before batch norm").isEqualTo(8 * 3 * 9);
  }

  @ParameterizedTest
  @EnumSource
  void theEditableLayersOfAModelTypeGiveTheSameNetwork(ModelType model) {
    ItemShape digits = ItemShape.of(28, 28);
    NetworkDescription usual = of(model, digits, Map.of());

    NetworkDescription own =
        of(model, digits, Map.of("layers", LayerText.of(usual.hiddenLayers())));

    assertThat(own).isEqualTo(usual);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CNN  | 32  | dense 9, conv 8                      | NEEDS_PICTURE       | 2
          MLP  | 32  | maxpool 2                            | NEEDS_PICTURE       | 1
          CNN  | 32  | conv 8, lstm 8                       | NEEDS_STEPS         | 2
          LSTM | 32  | relu, batchnorm                      | GETS_STEPS          | 2
          LSTM | 32  | relu                                 | GETS_STEPS          | 2
          CNN  | 4   | maxpool, residual(conv 3, maxpool 3) | INPUT_TOO_SMALL     | 4
          CNN  | 32  | relu, whiten                         | MUST_BE_FIRST       | 2
          CNN  | 32  | relu, residual(conv 8 padding 0)     | SHORTCUT            | 2
          CNN  | 20  | conv 8, residual(conv 8 4x4, relu)   | EVEN_IN_BLOCK       | 3
          CNN  | 7   | residual(relu, conv 8 2x2 stride 2)  | EVEN_IN_BLOCK       | 3
          CNN  | 20  | residual(conv 8 4x4 stride 2, conv 8 padding 0) | SHORTCUT | 1
          CNN  | 32  | conv 64, relu, dense 4096            | TOO_MANY_PARAMETERS | 3
          CNN  | 256 | conv 8, relu, conv 512               | TOO_MUCH_MEMORY     | 3
          """)
  void namesTheLayerThatDoesNotFit(
      ModelType model, int side, String layers, LayerFault fault, int number) {
    assertFault(
        () -> of(model, ItemShape.of(side, side, 3), Map.of("layers", layers)), fault, number);
  }

  @Test
  void batchNormOfAVectorNeedsTwoItems() {
    NetworkDescription network = cnn(8, 3, "conv 4, batchnorm, dense 5, batchnorm");

    network.checkBatchSize(2);
    assertFault(() -> network.checkBatchSize(1), LayerFault.NEEDS_BATCH, 4);
  }

  /** Resumed runs depend on these sizes. */
  @ParameterizedTest
  @CsvSource({"32, 32", "128, 8", "180, 4"})
  void largerPicturesShareTheStatisticsOfBatchNormWithFewerItems(int side, int items) {
    assertThat(LayerMemory.normalizedItems(cnn(side, 3, "resnet-8"))).isEqualTo(items);
  }

  private static void assertFault(Runnable action, LayerFault fault, int number) {
    assertThatThrownBy(action::run)
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> {
              CodedReason reason = Objects.requireNonNull(e.problem().codedReason());
              assertThat(reason.code()).isEqualTo(fault.code());
              assertThat(LayerFault.layerOf(reason)).hasValue(number);
            });
  }
}
