package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.RandomNetwork;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the answers of ONNX Runtime with those of DL4J. */
class OnnxConverterTest {
  private static final int ITEMS = 1000;
  private static final OrtEnvironment RUNTIME = OrtEnvironment.getEnvironment();

  static Stream<Arguments> pictures() {
    ItemShape colours = ItemShape.of(12, 17, 3);
    Stream<Arguments> defaults =
        Stream.of(ModelType.values()).map(type -> Arguments.of(type, colours, Map.of()));
    Stream<Arguments> chosen =
        Stream.of(
            Arguments.of(ModelType.MLP, ItemShape.of(28, 28), Map.of()),
            Arguments.of(ModelType.MLP, ItemShape.of(3, 5), Map.of("recipe", "tabular")),
            Arguments.of(ModelType.MLP, colours, Map.of("recipe", "tabular")),
            Arguments.of(ModelType.CNN, ItemShape.of(28, 28), Map.of()),
            Arguments.of(
                ModelType.MLP, colours, Map.of("units", List.of(30, 20, 10), "dropout", 0.2)),
            Arguments.of(
                ModelType.CNN,
                ItemShape.of(22, 23),
                Map.of("filters", List.of(9, 16, 12), "units", List.of(20, 10))),
            Arguments.of(ModelType.CNN, ItemShape.of(4, 4), Map.of("filters", List.of(16))),
            Arguments.of(ModelType.LSTM, colours, Map.of("units", List.of(20, 30, 25))));
    Stream<Arguments> mirrored =
        Stream.of(ModelType.values())
            .map(type -> Arguments.of(type, colours, Map.of("averagedAnswers", true)));
    return Stream.of(defaults, chosen, mirrored).flatMap(some -> some);
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void predictsLikeTheNetworkForPictures(
      ModelType type, ItemShape shape, Map<String, Object> chosen) throws Exception {
    Hyperparameters hyperparameters = new Hyperparameters(1, 16, 0.001, 7, chosen);
    TrainedModel model = TrainedSamples.train(type, shape, 10, null, hyperparameters);
    List<byte[]> items = TrainedSamples.items(shape, ITEMS, 1);

    OnnxAnswers answers =
        OnnxAnswers.of(
            model,
            PicturePreparation.of(PicturePreparation.Fit.PAD),
            Map.of("pictures", pictures(shape, items)));

    answers.assertLike(TestModels.predict(model, items), model);
  }

  static Stream<RandomNetwork> ownLayers() {
    return LongStream.range(0, Long.getLong("networks", 32)).mapToObj(RandomNetwork::of);
  }

  @ParameterizedTest
  @MethodSource("ownLayers")
  void predictsLikeARandomNetwork(RandomNetwork own) throws Exception {
    TrainedModel model =
        TrainedSamples.train(
            own.model(), own.item(), 3, null, own.settings(Map.of("dropout", 0.1)));
    List<byte[]> items = TrainedSamples.items(own.item(), 40, 1);

    OnnxAnswers answers =
        OnnxAnswers.of(
            model,
            PicturePreparation.of(PicturePreparation.Fit.PAD),
            Map.of("pictures", pictures(own.item(), items)));

    float[][] expected = TestModels.predict(model, items);
    for (int i = 0; i < expected.length; i++) {
      assertThat(answers.probabilities()[i]).containsExactly(expected[i], within(1e-4f));
    }
  }

  private static OnnxTensor pictures(ItemShape shape, List<byte[]> items) throws Exception {
    ByteBuffer bytes = ByteBuffer.allocateDirect(items.size() * shape.size());
    items.forEach(bytes::put);
    long[] batch =
        LongStream.concat(
                LongStream.of(items.size()),
                shape.dimensions().stream().mapToLong(Integer::longValue))
            .toArray();
    return OnnxTensor.createTensor(RUNTIME, bytes.flip(), batch, OnnxJavaType.UINT8);
  }

  /** Dates are large numbers, and columns may be called like an output. */
  @Test
  void predictsLikeTheNetworkForRowsWithGaps() throws Exception {
    TableSample table =
        TableSample.of(
            ITEMS,
            List.of(
                TableSample.category("label", "yes", "no"),
                TableSample.number("Alter in \"Jahren\"", 40, 12),
                TableSample.category("Größe", "S", "M", "L", "XL"),
                TableSample.number("signed up", 1.7e9, 30)));
    TrainedModel model = table.train();
    Map<String, OnnxTensor> inputs = new HashMap<>();
    for (InputColumn column : table.preparation().inputs()) {
      inputs.put(column.name(), column(table, List.of(column)));
    }

    OnnxAnswers answers = OnnxAnswers.of(model, table.preparation(), inputs);

    answers.assertLike(table.predictions(model), model);
  }

  @Test
  void takesDatesInAnyUnitButLeavesOtherLargeNumbers() throws Exception {
    InputColumn date =
        new InputColumn.NumberInput(
            "date",
            NumericColumnFormat.DATE_YEAR_FIRST,
            1.7e9,
            1.7e9,
            1e7,
            List.of(),
            "1",
            List.of(),
            null);
    TableSample table =
        TableSample.of(ITEMS, List.of(date, TableSample.number("debt", 2e12, 1e11)));
    TrainedModel model = table.train();
    float[][] forSeconds = table.predictions(model);
    for (int row = 0; row < ITEMS; row++) {
      double unit = Math.pow(1000, row % 4);
      table.rows().get(row).computeIfPresent("date", (name, seconds) -> (Double) seconds * unit);
    }
    Map<String, OnnxTensor> inputs = new HashMap<>();
    for (InputColumn column : table.preparation().inputs()) {
      inputs.put(column.name(), column(table, List.of(column)));
    }

    OnnxAnswers answers = OnnxAnswers.of(model, table.preparation(), inputs);

    answers.assertLike(forSeconds, model);
    answers.assertLike(table.predictions(model), model);
  }

  @Test
  void derivesTheSameGapsAndPartsOfDatesListsAndCodes() throws Exception {
    TableSample table = TableSample.of(ITEMS, TableSample.withDerivedInputs());
    TrainedModel model = table.train();
    Map<String, OnnxTensor> inputs = new HashMap<>();
    for (InputColumn column : table.preparation().inputs()) {
      inputs.put(column.name(), column(table, List.of(column)));
    }

    OnnxAnswers answers = OnnxAnswers.of(model, table.preparation(), inputs);

    answers.assertLike(table.predictions(model), model);
  }

  @Test
  void takesTwoInputsForATableWithManyColumns() throws Exception {
    List<InputColumn> columns = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      columns.add(TableSample.category("c" + i, "a", "b"));
      columns.add(TableSample.number("n" + i, i, i + 1));
    }
    TableSample table = TableSample.of(ITEMS, columns);
    TrainedModel model = table.train();
    Map<String, OnnxTensor> inputs =
        Map.of(
            "numbers",
            column(
                table, columns.stream().filter(InputColumn.NumberInput.class::isInstance).toList()),
            "texts",
            column(
                table,
                columns.stream().filter(InputColumn.CategoryInput.class::isInstance).toList()));

    OnnxAnswers answers = OnnxAnswers.of(model, table.preparation(), inputs);

    answers.assertLike(table.predictions(model), model);
  }

  /** The cells of columns of the same kind, side by side. */
  private static OnnxTensor column(TableSample table, List<InputColumn> columns) throws Exception {
    boolean texts = columns.get(0) instanceof InputColumn.CategoryInput;
    Object[] cells = texts ? new String[ITEMS][columns.size()] : new double[ITEMS][columns.size()];
    for (int row = 0; row < ITEMS; row++) {
      for (int i = 0; i < columns.size(); i++) {
        Object cell = table.rows().get(row).get(columns.get(i).name());
        java.lang.reflect.Array.set(cells[row], i, cell);
      }
    }
    return OnnxTensor.createTensor(RUNTIME, cells);
  }
}
