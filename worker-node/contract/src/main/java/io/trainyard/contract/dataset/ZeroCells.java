package io.trainyard.contract.dataset;

/** Which cells without a digit stand for 0 in a column of numbers. Each includes those above it. */
public enum ZeroCells {
  NONE,
  /** A dash with a currency, such as {@code $ -}. */
  CURRENCY_DASHES,
  /** A dash alone. */
  DASHES,
  /** Empty cells, and words such as NA. */
  GAPS
}
