package io.trainyard.contract.dataset;

/** What becomes of a column of a table. */
public enum ColumnUse {
  /** Its numbers are an input. */
  NUMBER,
  /** Its two opposite words, such as yes and no, are an input of 1 and 0. */
  YES_NO,
  /** Its dates or times are inputs. */
  DATE,
  /** Its words are one-hot encoded: there is one input for each value. */
  CATEGORY,
  /** It holds the classes. */
  CLASS,
  /** It is ignored. */
  LEFT_OUT
}
