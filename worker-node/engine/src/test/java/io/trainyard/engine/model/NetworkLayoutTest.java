package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NetworkLayoutTest {
  @ParameterizedTest
  @EnumSource
  void countsTheParametersOfTheDocumentedNetworks(ModelType model) {
    assertThat(layout(model, ItemShape.of(28, 28), 10).parameterCount())
        .isEqualTo(model.mnistParameters());
  }

  @Test
  void countsTheParametersOfChosenLayers() {
    assertThat(layout(ModelType.MLP, ItemShape.of(10), Map.of("units", List.of(4, 3))))
        .isEqualTo(11 * 4 + 5 * 3 + 4 * 2);
    assertThat(
            layout(
                ModelType.CNN,
                ItemShape.of(22, 25, 3),
                Map.of("filters", List.of(8, 4, 2), "units", List.of(5))))
        .isEqualTo((27 + 1) * 8 + (72 + 1) * 4 + (36 + 1) * 2 + (2 + 1) * 5 + 6 * 2);
    assertThat(layout(ModelType.LSTM, ItemShape.of(9, 7), Map.of("units", List.of(6, 5))))
        .isEqualTo(4 * 6 * (7 + 6 + 1) + 4 * 5 * (6 + 5 + 1) + 6 * 2);
  }

  private static long layout(ModelType model, ItemShape shape, Map<String, Object> layers) {
    return NetworkLayout.of(model, shape, 2, new Hyperparameters(1, 1, 1, 1, layers))
        .parameterCount();
  }

  @Test
  void rejectsPicturesThatAreTooSmallForTheConvolutions() {
    Map<String, Object> four = Map.of("filters", List.of(8, 8, 8, 8));

    assertThat(layout(ModelType.CNN, ItemShape.of(46, 46), four)).isPositive();
    assertThat(layout(ModelType.CNN, ItemShape.of(4, 4), Map.of("filters", List.of(8))))
        .isPositive();
    assertThatThrownBy(() -> layout(ModelType.CNN, ItemShape.of(46, 45), four))
        .hasMessageContaining("with filters=8,8,8,8 it needs at least 46 rows and columns");
  }

  @Test
  void rejectsLayersWithTooManyParameters() {
    Map<String, Object> large = Map.of("units", Collections.nCopies(8, 4096));

    assertThatThrownBy(() -> layout(ModelType.MLP, ItemShape.of(28, 28), large))
        .isInstanceOf(UnsupportedShapeException.class)
        .hasMessageContaining("choose smaller layers");
  }

  @Test
  void putsChannelsFirstForConvolutions() {
    NetworkLayout layout = layout(ModelType.CNN, ItemShape.of(10, 12, 3), 5);

    assertThat(layout.networkShape()).isEqualTo(List.of(3, 10, 12));
    assertThat(layout.featureOrder()).hasSize(360).startsWith(0, 3, 6).endsWith(353, 356, 359);
  }

  @Test
  void usesRowsAsStepsForSequences() {
    NetworkLayout layout = layout(ModelType.LSTM, ItemShape.of(2, 3), 5);

    assertThat(layout.networkShape()).isEqualTo(List.of(3, 2));
    assertThat(layout.featureOrder()).containsExactly(0, 3, 1, 4, 2, 5);
  }

  @Test
  void flattensAnyShapeForPerceptrons() {
    assertThat(layout(ModelType.MLP, ItemShape.of(7), 2).networkShape()).isEqualTo(List.of(7));
    assertThat(layout(ModelType.MLP, ItemShape.of(2, 3, 4, 5), 2).networkShape())
        .isEqualTo(List.of(120));
  }

  @Test
  void rejectsUnsupportedShapesWithTheReason() {
    assertRejected(ModelType.CNN, ItemShape.of(784), 10, "needs images");
    assertRejected(ModelType.CNN, ItemShape.of(2, 2, 2, 2), 10, "needs images");
    assertRejected(ModelType.CNN, ItemShape.of(9, 28), 10, "at least 10 rows and columns");
    assertRejected(ModelType.LSTM, ItemShape.of(784), 10, "at least two rows");
    assertRejected(ModelType.MLP, ItemShape.of(28, 28), 1, "2 to 1000 classes");
    assertRejected(ModelType.MLP, ItemShape.of(28, 28), 1001, "2 to 1000 classes");
    assertRejected(ModelType.MLP, ItemShape.of(1000, 1000), 10, "parameters, more than");
  }

  @Test
  void picturesOf256PixelsCanBeTrainedAndLargerNetworksSayWhatToDo() {
    layout(ModelType.CNN, ItemShape.of(256, 256, 3), 10).checkTrainable();

    NetworkLayout large = layout(ModelType.CNN, ItemShape.of(300, 300, 3), 10);
    assertThatThrownBy(large::checkTrainable)
        .isInstanceOf(UnsupportedShapeException.class)
        .hasMessageContaining("would have 43,")
        .hasMessageContaining("at most 32,000,000")
        .hasMessageContaining("fewer units or filters")
        .hasMessageContaining("--resize");
  }

  private static NetworkLayout layout(ModelType model, ItemShape shape, int classes) {
    return NetworkLayout.of(model, shape, classes, Hyperparameters.defaultsOf(model));
  }

  private static void assertRejected(ModelType model, ItemShape shape, int classes, String reason) {
    assertThatThrownBy(() -> layout(model, shape, classes))
        .isInstanceOfSatisfying(
            UnsupportedShapeException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.UNSUPPORTED_SHAPE))
        .hasMessageContaining(reason)
        .hasMessageContaining(model + " cannot take items of " + shape);
  }
}
