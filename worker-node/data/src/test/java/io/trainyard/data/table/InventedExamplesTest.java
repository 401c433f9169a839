package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.predict.PredictionRowPreparer;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class InventedExamplesTest {
  private static TablePreparation table(
      NumericColumnFormat syntax, String real, double median, double deviation) {
    NumberInput input =
        new NumberInput("x", syntax, median, median, deviation, List.of(), real, List.of(), null);
    return new TablePreparation(
        List.of(input), List.of("x"), true, null, null, List.of(), null, null, null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DECIMAL_POINT    | 187311           | 243517     | 90000 | 240000
          DECIMAL_POINT    | 5                | 2.5        | 1.1   | 3
          DECIMAL_POINT    | 0.7              | 3.21       | 1e5   | 3.2
          DECIMAL_POINT    | 0.7              | 0          | 3     | 0
          DECIMAL_POINT    | ($1,200.75)      | 83.25      | 40    | $83
          DECIMAL_POINT    | Fr. 12.50        | -8.25      | 1     | Fr. -8.3
          DECIMAL_POINT    | ask Dr. 7 Miller | 4.25       | 1     | 4.3
          DECIMAL_COMMA    | 1.234,56 €       | 12.345     | 2     | 12,3 €
          DECIMAL_COMMA    | 7%               | 41         | 20    | 41%
          DATE_DAY_FIRST   | 24/12/2019       | 1614945600 | 9e6   | 05/03/2021
          DATE_DAY_FIRST   | ''               | 1614945600 | 9e6   | 05.03.2021
          DATE_MONTH_FIRST | 12/24/2019 8:15  | 1614946000 | 9e4   | 03/05/2021 12:00
          DATE_YEAR_FIRST  | 2019-12-24       | 1614945600 | 9e6   | 2021-03-05
          TIME             | 08:15:31         | 86399      | 9000  | 23:59
          YES_NO           | Nein             | 1          | 0.5   | Ja
          YES_NO           | TRUE             | 0          | 0.5   | FALSE
          YES_NO           | sí               | 1          | 0.5   | yes
          YES_NO           | no               | 1          | 0.5   | yes
          """)
  void theTypicalValueIsWrittenLikeTheRealCell(
      NumericColumnFormat syntax, String real, double median, double deviation, String example) {
    TablePreparation invented = InventedExamples.of(table(syntax, real, median, deviation));

    assertThat(invented.inputs().get(0).example()).isEqualTo(example);
    assertThat(InventedExamples.of(invented)).isEqualTo(invented);
    PredictionRowPreparer preparer = new PredictionRowPreparer(invented);
    preparer.encode(Map.of("x", example));
    assertThat(preparer.notes()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = "YES_NO", mode = EnumSource.Mode.EXCLUDE)
  void everyExampleIsReadAsAValueNearTheMedian(NumericColumnFormat syntax) {
    SplittableRandom random = new SplittableRandom(1);
    boolean number = syntax.name().startsWith("DECIMAL");
    for (int i = 0; i < 500; i++) {
      double scale = Math.pow(10, random.nextInt(number ? -12 : 1, 12));
      double median =
          number
              ? random.nextGaussian() * scale * random.nextInt(1000)
              : (double)
                  (syntax == NumericColumnFormat.TIME ? random.nextInt(86400) : random.nextInt());

      TablePreparation invented = InventedExamples.of(table(syntax, "0.5", median, scale));

      double read = CellParser.of(syntax).parse(invented.inputs().get(0).example());
      assertThat(Math.abs(read - median)).as("%s", invented).isLessThan(scale / 4);
      assertThat(InventedExamples.of(invented)).isEqualTo(invented);
    }
  }

  @Test
  void aShareInAColumnOfPercentagesIsStillRefused() {
    PredictionRowPreparer preparer =
        new PredictionRowPreparer(
            InventedExamples.of(table(NumericColumnFormat.DECIMAL_POINT, "7 %", 41, 20)));

    assertThatThrownBy(() -> preparer.encode(Map.of("x", 0.4)))
        .hasMessageContaining("learned in percent");
  }
}
