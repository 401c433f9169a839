package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class NewerHistoryTest extends ForecastFixture {
  private NewerHistory newer(ForecastPreparation model, String table) throws IOException {
    return NewerHistory.read(model, file(table), folder, DateOrder.AS_TRAINED);
  }

  private static String withPrices(int days, int planned) {
    return lines(
        "date,shop,price,sales",
        days + planned,
        i -> MONDAY.plusDays(i) + ",a," + (1 + i % 3) + ".5," + (i < days ? 100 + i : ""));
  }

  @Test
  void anEmptyFileStandsForTheHistoryOfTheModel() throws IOException {
    assertThat(newer(model(days(40)), "").series().get(0).values()).hasSize(40).endsWith(139);
  }

  @Test
  void newRowsGoOnFromTheHistoryInAnySpelling() throws IOException {
    Series series =
        newer(model(days(40)), "Date;Sales\n10.02.2024;1,5\n13.02.2024;2,5\n").series().get(0);

    assertThat(series.length()).isEqualTo(44);
    assertThat(series.known().skip(39).toArray()).containsExactly(139, 1.5, 2.5);
  }

  @Test
  void aShorterTableHidesTheLaterHistory() throws IOException {
    assertThat(newer(model(days(40)), days(20)).series().get(0).values()).hasSize(20);
  }

  @Test
  void aTableOfPlannedInputsNeedsNoValues() throws IOException {
    ForecastPreparation model = model(withPrices(40, 2), "horizon=2", "label=sales");

    NewerHistory planned = newer(model, "date,price\n2024-02-10,9.5\n2024-02-11,8.5\n");

    Series series = planned.series().get(0);
    assertThat(series.length()).isEqualTo(40);
    assertThat(series.inputAt(0, series.end() + 1)).isEqualTo(8.5f);
    assertThat(planned.notes()).isEmpty();
  }

  @Test
  void aPlanOfNothingButYesReplacesTheOwnOne() throws IOException {
    String table =
        lines(
            "date,promotion,sales",
            42,
            i -> MONDAY.plusDays(i) + (i % 6 == 0 ? ",yes," : ",no,") + (i < 40 ? i : ""));
    ForecastPreparation model = model(table, "horizon=2");

    Series series =
        newer(model, "date,promotion\n2024-02-10,yes\n2024-02-11,yes\n").series().get(0);

    assertThat(series.inputAt(0, series.end())).isEqualTo(1);
  }

  @Test
  void missingPlansAndNewProductsAreSaid() throws IOException {
    ForecastPreparation model =
        model(withPrices(40, 2), "horizon=2", "label=sales", "idColumn=shop");

    NewerHistory newer = newer(model, withPrices(5, 0).replace(",a,", ",new,"));

    assertThat(newer.notes())
        .containsExactly(
            ImportNote.FORECAST_FEW_VALUES.sentence("new"),
            ImportNote.FORECAST_INPUTS_MISSING.sentence("price"));
  }

  @Test
  void aProductWithOneNewReceiptWasNotSoldOnTheOtherDays() throws IOException {
    String header = "date,product,amount";
    String receipts = lines(header, 160, i -> MONDAY.plusDays(i / 4) + ",p" + i % 2 + "," + i);
    ForecastPreparation model = model(receipts, "horizon=2", "idColumn=product");

    NewerHistory newer =
        newer(model, header + "\n2024-02-10,p0,1\n2024-02-11,p1,7\n2024-02-14,p0,1\n");

    assertThat(newer.series().get(1).values()).hasSize(45).endsWith(0, 7, 0, 0, 0);
  }

  @Test
  void newMonthsCanBeWrittenAsNumbers() throws IOException {
    ForecastPreparation model = model(lines("month,sales", 12, i -> (202401 + i) + "," + i));

    assertThat(newer(model, "month,sales\n202501,3\n").series().get(0).values()).hasSize(13);
  }

  @Test
  void unreadableTimesGetAnExample() throws IOException {
    ForecastPreparation model = model(days(40));

    assertThatThrownBy(() -> newer(model, "date,sales\nsoon,1\n"))
        .hasMessageContaining("such as 2024-02-10");
  }

  @Test
  void aMissingColumnIsNamed() throws IOException {
    ForecastPreparation model = model(days(40));

    assertThatThrownBy(() -> newer(model, days(20).replace("sales", "orders")))
        .hasMessageContaining("lacks the column sales");
  }
}
