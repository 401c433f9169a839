package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ForecastPreparation;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnitsAndSpellingsTest extends ReadingFixture {
  @Test
  void rowsAreConvertedToTheUnitOfTheHistory() throws IOException {
    ForecastPreparation model =
        model(daily("harvest", 40, i -> true, i -> i == 39 ? "2 t" : 900 + i + " kg"));

    assertThat(newer(model, "date,harvest\n2024-02-10,1.5 t\n").series().get(0).values())
        .endsWith(938, 2000, 1500);
  }

  @Test
  void newerRowsInAnotherCurrencyAreRefused() throws IOException {
    ForecastPreparation model = model(daily("sales", 40, i -> true, i -> 900 + i + " €"));

    assertThatThrownBy(() -> newer(model, "date,sales\n2024-02-10,$950\n"))
        .hasMessageContaining("\"$950\", which cannot be converted to €");
  }

  @Test
  void idsThatLookTheSameAreOneSeries() throws IOException {
    List<String> stores = List.of("Old\u00A0Town", "M\u00FChle", "Old Town", "Mu\u0308hle");
    ForecastPreparation model =
        model(
            lines(
                "date,store,sales",
                80,
                i -> MONDAY.plusDays(i / 2) + "," + stores.get(i % 4) + "," + (100 + i)),
            "horizon=3");

    assertThat(newer(model, "").series()).extracting(Series::length).containsExactly(40, 40);
    assertThat(newer(model, "date,store,sales\n2024-02-10,Old Town,7\n").series())
        .singleElement()
        .satisfies(series -> assertThat(series.values()).hasSize(41).endsWith(178, 7));
  }
}
