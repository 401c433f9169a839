package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;

/**
 * What a user can make of a column: a {@link ColumnUse}, or text, which has an option of its own.
 */
public enum ColumnRole {
  NUMBER,
  YES_NO,
  DATE,
  CATEGORY,
  TEXT,
  CLASS,
  LEFT_OUT;

  public static ColumnRole of(ColumnPreview column) {
    return column.hasTexts() ? TEXT : valueOf(column.use().name());
  }
}
