package io.trainyard.engine.novelty;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.UnfamiliarCell;
import io.trainyard.data.table.predict.PredictionRowPreparer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ColumnRangesFitterTest {

  private static final TablePreparation PETALS =
      table(
          List.of(
              new CategoryInput(
                  "colour", List.of("red", "blue"), "red", List.of(), "red", List.of(), null),
              number("length", 3.7, 1.7)));

  private static InputColumn number(String name, double mean, double deviation) {
    return new NumberInput(
        name,
        NumericColumnFormat.DECIMAL_POINT,
        mean,
        mean,
        deviation,
        List.of(),
        "1",
        List.of(),
        null);
  }

  private static TablePreparation table(List<InputColumn> columns) {
    return new TablePreparation(
        columns,
        columns.stream().map(InputColumn::name).toList(),
        true,
        null,
        null,
        List.of(),
        null,
        null,
        null);
  }

  private static float[] petal(String colour, double length) {
    return new PredictionRowPreparer(PETALS)
        .encode(Map.of("colour", colour, "length", length))
        .numbers();
  }

  private static List<String> reasons(String secondColour, float[] item) {
    ColumnRangesFitter survey = new ColumnRangesFitter(PETALS.inputs());
    IntStream.rangeClosed(7, 64)
        .forEach(i -> survey.add(petal(i % 2 == 0 ? "red" : secondColour, i / 10.0)));
    return survey.ranges().outside(item, PETALS.inputs()).stream()
        .map(UnfamiliarCell::reason)
        .toList();
  }

  @Test
  void namesTheCellAndTheRange() {
    assertThat(reasons("blue", petal("red", 5000)))
        .containsExactly("length 5000; trained on 0.7 to 6.4");
    assertThat(reasons("blue", petal("red", -3.25)))
        .containsExactly("length -3.25; trained on 0.7 to 6.4");
    assertThat(reasons("blue", petal("blue", 6.9))).isEmpty();
  }

  @Test
  void anUnknownWordIsUnfamiliarOnlyIfTheTrainingHadNone() {
    assertThat(reasons("blue", petal("green", 3))).containsExactly("colour has an unknown word");
    assertThat(reasons("too rare to be listed", petal("green", 3))).isEmpty();
  }

  @Test
  void manySkewedColumnsAndFewRowsGiveFewFalseAlarms() {
    TablePreparation wide =
        table(IntStream.range(0, 30).mapToObj(i -> number("c" + i, 0, 1)).toList());
    Random random = new Random(1);
    List<float[]> rows = Stream.generate(() -> skewed(random)).limit(2170).toList();
    ColumnRangesFitter survey = new ColumnRangesFitter(wide.inputs());
    rows.subList(0, 170).forEach(survey::add);
    ColumnRanges ranges = survey.ranges();

    assertThat(rows.stream().skip(170).filter(row -> !ranges.outside(row, wide.inputs()).isEmpty()))
        .hasSizeLessThan(100);
  }

  private static float[] skewed(Random random) {
    float[] row = new float[30];
    IntStream.range(0, row.length)
        .forEach(i -> row[i] = (float) Math.exp(random.nextGaussian()) / 2);
    return row;
  }
}
