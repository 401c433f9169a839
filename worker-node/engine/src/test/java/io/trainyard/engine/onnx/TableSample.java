package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.CellPart.Kind;
import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.data.table.predict.PredictionRowPreparer;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.table.export.ExampleRowCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** A table with random rows. A cell is a Double or a String. */
record TableSample(TablePreparation preparation, List<Map<String, Object>> rows) {
  private static final int GAPS_IN = 8;
  private static final List<String> GAPS = List.of("", "nan");
  private static final List<String> PIECES =
      List.of(
          "wifi|",
          ";pool",
          ", c++ ,",
          "['f\u00F6hn']",
          "c",
          "\u00F6",
          "/",
          "/",
          "0",
          "85",
          "4",
          "9761",
          "_2039487 ");

  static TableSample of(int rows, List<InputColumn> columns) {
    return of(rows, columns, GAPS_IN);
  }

  /** The single row that the programs of an export contain. */
  static TableSample ofExample(List<InputColumn> columns) {
    TablePreparation table = of(0, columns, 1).preparation();
    Map<String, Object> row = new LinkedHashMap<>();
    TablePreparation invented = InventedExamples.of(table);
    columns.forEach(column -> row.put(column.name(), ""));
    ExampleRowCode.filledColumns(invented)
        .forEach(column -> row.put(column.name(), column.example()));
    return new TableSample(table, List.of(row));
  }

  private static TableSample of(int rows, List<InputColumn> columns, int gapsIn) {
    SplittableRandom random = new SplittableRandom(3);
    List<Map<String, Object>> all = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      Map<String, Object> row = new LinkedHashMap<>();
      columns.forEach(column -> row.put(column.name(), cell(column, random, gapsIn)));
      all.add(row);
    }
    List<String> names = columns.stream().map(InputColumn::name).toList();
    return new TableSample(
        new TablePreparation(columns, names, true, null, null, List.of(), null, null, null), all);
  }

  static NumberInput number(String name, double mean, double deviation) {
    return new NumberInput(
        name,
        NumericColumnFormat.DECIMAL_POINT,
        mean + deviation / 4,
        mean,
        deviation,
        List.of(),
        "1",
        List.of(),
        null);
  }

  /** The dates lie between 1843 and 2097. */
  static List<InputColumn> withDerivedInputs() {
    return List.of(
        new CategoryInput(
            "pool", List.of("good", "fair", ""), "", List.of(), "good", List.of(), null),
        new NumberInput(
            "age",
            NumericColumnFormat.DECIMAL_POINT,
            38,
            40,
            12,
            List.of(),
            "1",
            List.of(DerivedInput.GAP),
            null),
        number("size", 5, 2),
        withParts(
            "extras", "wifi|pool", item("wifi"), item("pool"), item("c++"), item("f\u00F6hn")),
        withParts(
            "cabin",
            "C85",
            CellPart.flag(Kind.LETTERS, 0, "c"),
            CellPart.flag(Kind.LETTERS, 1, "\u00F6"),
            CellPart.flag(Kind.LEADING, 0, "8x"),
            new CellPart(Kind.NUMBER, 0, "", 50, 1e3),
            new CellPart(Kind.NUMBER, 1, "", 1e6, 3e6)),
        new NumberInput(
            "sold",
            NumericColumnFormat.DATE_YEAR_FIRST,
            1.7e9,
            0,
            2e9,
            List.of(),
            "2024-01-01",
            List.of(DerivedInput.values()),
            null));
  }

  private static CategoryInput withParts(String name, String value, CellPart... parts) {
    return new CategoryInput(name, List.of(value), value, List.of(), value, List.of(parts), true);
  }

  private static CellPart item(String text) {
    return CellPart.flag(Kind.ITEM, 0, text);
  }

  static CategoryInput category(String name, String... values) {
    return new CategoryInput(
        name, List.of(values), values[1], List.of(), values[0], List.of(), null);
  }

  private static Object cell(InputColumn column, SplittableRandom random, int gapsIn) {
    boolean gap = random.nextInt(gapsIn) == 0;
    if (column instanceof CategoryInput category) {
      int value = random.nextInt(category.values().size() + 1);
      boolean known = value < category.values().size();
      String word = known ? category.values().get(value) : unknown(category, random);
      return gap
          ? GAPS.get(value % 2)
          : random.nextBoolean() ? word : word.toUpperCase(Locale.ROOT);
    }
    NumberInput number = (NumberInput) column;
    double nothing = random.nextBoolean() ? Double.NaN : Double.POSITIVE_INFINITY;
    return gap ? nothing : number.mean() + (4 * random.nextDouble() - 2) * number.deviation();
  }

  private static String unknown(CategoryInput column, SplittableRandom random) {
    return column.parts().isEmpty()
        ? "never seen"
        : random
            .ints(random.nextInt(2, 7), 0, PIECES.size())
            .mapToObj(PIECES::get)
            .collect(Collectors.joining());
  }

  TrainedModel train() {
    return TrainedSamples.train(
        ModelType.MLP, ItemShape.of(preparation.itemSize()), 4, preparation);
  }

  /** The probabilities that the network itself gives for these rows. */
  float[][] predictions(TrainedModel model) {
    PredictionRowPreparer encoder = new PredictionRowPreparer(preparation);
    return model.predict(rows.stream().map(row -> encoder.encode(row).numbers()).toList());
  }
}
