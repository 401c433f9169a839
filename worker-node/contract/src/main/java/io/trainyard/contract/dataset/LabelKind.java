package io.trainyard.contract.dataset;

import java.util.Locale;

/** What the label of a table is taken for. */
public enum LabelKind {
  CLASSES,
  NUMBER;

  /** As the option predict has it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
