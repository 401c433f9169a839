package io.trainyard.desktop.kind.table;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import java.util.List;

/** The table of who survived a shipwreck. */
public final class ShipTable {
  private ShipTable() {}

  public static TablePreparation preparation() {
    List<InputColumn> inputs =
        List.of(
            new InputColumn.CategoryInput(
                "sex", List.of("female", "male"), "male", List.of(), "male", List.of(), null),
            new InputColumn.NumberInput(
                "age",
                NumericColumnFormat.DECIMAL_POINT,
                28,
                29.7,
                14.5,
                List.of(),
                "22",
                List.of(),
                null),
            new InputColumn.NumberInput(
                "fare",
                NumericColumnFormat.DECIMAL_POINT,
                14.5,
                32.2,
                49.7,
                List.of(),
                "7.25",
                List.of(),
                null),
            new InputColumn.NumberInput(
                "alone", NumericColumnFormat.YES_NO, 1, 0.6, 0.5, List.of(), "No", List.of(), null),
            new InputColumn.CategoryInput(
                "port",
                List.of("Southampton", "Cherbourg", "Queenstown"),
                "Southampton",
                List.of(),
                "Southampton",
                List.of(),
                null));
    return new TablePreparation(
        inputs,
        List.of("sex", "age", "fare", "alone", "port", "survived"),
        true,
        "survived",
        null,
        List.of(),
        null,
        null,
        null);
  }
}
