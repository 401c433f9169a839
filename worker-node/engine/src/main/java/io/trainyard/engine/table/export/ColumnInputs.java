package io.trainyard.engine.table.export;

import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.table.RowPreparer;
import io.trainyard.data.table.cell.EpochTime;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The ONNX inputs and preprocessing of a table. Each column has its own input, except in a wide
 * table, which has one input for all numbers and one for all strings, because each input costs
 * time. NaN, extreme numbers and empty strings count as missing values.
 */
public final class ColumnInputs {
  /** The largest number of columns that get separate inputs. */
  public static final int MAX_SEPARATE = 100;

  static final String NUMBERS = "numbers";
  static final String TEXTS = "texts";

  private final OnnxGraph graph;
  private final List<NumberInput> numbers;
  private final List<CategoryInput> categories;
  private final List<DerivedInput> derived;
  private final boolean separate;

  private ColumnInputs(OnnxGraph graph, TablePreparation table) {
    this.graph = graph;
    this.numbers = only(NumberInput.class, table).toList();
    this.categories = only(CategoryInput.class, table).toList();
    this.derived =
        numbers.stream().flatMap(column -> column.derived().stream()).distinct().toList();
    this.separate = isSeparate(table);
  }

  static boolean isSeparate(TablePreparation table) {
    return table.inputs().size() <= MAX_SEPARATE;
  }

  static <T extends InputColumn> Stream<T> only(Class<T> kind, TablePreparation table) {
    return table.inputs().stream().filter(kind::isInstance).map(kind::cast);
  }

  /** Adds the inputs and returns the rows as the network takes them. */
  static String add(OnnxGraph graph, TablePreparation table) {
    return new ColumnInputs(graph, table).rows(table);
  }

  private String rows(TablePreparation table) {
    // The inputs are added first, so that no other tensor takes the name of a column.
    List<String> numberInputs = inputs(NUMBERS, TensorType.DOUBLE, numbers);
    List<String> textInputs = inputs(TEXTS, TensorType.STRING, categories);
    List<String> parts = new ArrayList<>();
    if (!numbers.isEmpty()) {
      parts.addAll(standardised(withDatesInSeconds(concat(numberInputs))));
    }
    for (int i = 0; i < categories.size(); i++) {
      String texts = separate ? textInputs.get(i) : graph.columns(textInputs.get(0), i);
      parts.add(oneHot(categories.get(i), texts));
      parts.addAll(OnnxCellParts.of(graph, categories.get(i), texts));
    }
    return graph.columns(concat(parts), order(table));
  }

  private List<String> inputs(
      String combinedName, TensorType type, List<? extends InputColumn> columns) {
    if (separate) {
      return columns.stream().map(column -> graph.input(column.name(), type, List.of(1))).toList();
    }
    return columns.isEmpty()
        ? List.of()
        : List.of(graph.input(combinedName, type, List.of(columns.size())));
  }

  private String concat(List<String> tensors) {
    return tensors.size() == 1 ? tensors.get(0) : graph.concat(1, tensors);
  }

  /** Applies {@link EpochTime#seconds} to the columns of dates. */
  private String withDatesInSeconds(String values) {
    if (numbers.stream().noneMatch(column -> column.syntax().isDate())) {
      return values;
    }
    String limits =
        graph.doubles(
            numbers.stream()
                .map(column -> column.syntax().isDate())
                .mapToDouble(date -> date ? EpochTime.MAX_SECONDS : Double.POSITIVE_INFINITY)
                .toArray());
    String ratio = graph.doubles(EpochTime.UNIT_RATIO);
    String result = values;
    for (int i = 0; i < EpochTime.SMALLER_UNITS; i++) {
      String large = graph.apply("Less", limits, graph.apply("Abs", result));
      result = graph.apply("Where", large, graph.apply("Div", result, ratio), result);
    }
    return result;
  }

  /**
   * Returns the standardised numeric columns, followed by each kind of derived feature. It computes
   * in doubles, because floats would lose the seconds of a date.
   */
  private List<String> standardised(String values) {
    String means = graph.doubles(numbers.stream().mapToDouble(NumberInput::mean).toArray());
    String deviations =
        graph.doubles(numbers.stream().mapToDouble(NumberInput::deviation).toArray());
    String centred = graph.apply("Sub", values, means);
    String scaled = graph.cast(graph.apply("Div", centred, deviations), TensorType.FLOAT);
    // The comparison is also false for NaN.
    String usable =
        graph.apply("Less", graph.apply("Abs", scaled), graph.scalar(RowPreparer.FARTHEST));
    String standardised = graph.apply("Where", usable, scaled, standardisedFills());
    OnnxDerivedFeatures derivedFeatures = new OnnxDerivedFeatures(graph, numbers, values, usable);
    return Stream.concat(Stream.of(standardised), derived.stream().map(derivedFeatures::of))
        .toList();
  }

  private String standardisedFills() {
    float[] fills = new float[numbers.size()];
    for (int i = 0; i < fills.length; i++) {
      NumberInput column = numbers.get(i);
      fills[i] = column.features().get(0).standardised(column.fill());
    }
    return graph.row(fills);
  }

  /** Encodes a column as one-hot. An unknown category gives only zeros. */
  private String oneHot(CategoryInput column, String texts) {
    CategoryKeys keys = CategoryKeys.of(column);
    String categoryIndex =
        graph.add(
            "LabelEncoder",
            List.of(texts),
            OnnxAttribute.of("keys_strings", keys.keys()),
            OnnxAttribute.of("values_int64s", keys.indices()),
            OnnxAttribute.of("default_int64", -1));
    String all = graph.integers(LongStream.range(0, column.values().size()).toArray());
    return graph.cast(graph.apply("Equal", categoryIndex, all), TensorType.FLOAT);
  }

  /**
   * Returns the index of each feature of an item in the concatenation, which has all numeric
   * features before the categorical ones.
   */
  private long[] order(TablePreparation table) {
    long[] order = new long[table.inputs().stream().mapToInt(InputColumn::size).sum()];
    int position = 0;
    int number = 0;
    int category = numbers.size() * (1 + derived.size());
    for (InputColumn column : table.inputs()) {
      if (column instanceof NumberInput numeric) {
        order[position++] = number;
        for (DerivedInput input : numeric.derived()) {
          order[position++] = (1L + derived.indexOf(input)) * numbers.size() + number;
        }
        number++;
      } else {
        for (int i = 0; i < column.size(); i++) {
          order[position++] = category++;
        }
      }
    }
    return order;
  }
}
