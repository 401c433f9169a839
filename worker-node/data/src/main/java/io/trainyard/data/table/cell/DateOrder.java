package io.trainyard.data.table.cell;

import io.trainyard.contract.dataset.NumericColumnFormat;

/** What 03/04/2026 means in new rows, where their other dates leave it open. */
public enum DateOrder {
  AS_TRAINED,
  DAY_FIRST,
  MONTH_FIRST;

  /** Takes the format that a column had in the training data. */
  public NumericColumnFormat applyTo(NumericColumnFormat trained) {
    if (this == AS_TRAINED || !trained.isDate()) {
      return trained;
    }
    return this == DAY_FIRST
        ? NumericColumnFormat.DATE_DAY_FIRST
        : NumericColumnFormat.DATE_MONTH_FIRST;
  }
}
