package io.trainyard.contract.dataset;

import java.util.Locale;

/** How the items of an upload are cut into splits, instead of by their groups. */
public enum SplitKind {
  /** Each item is drawn alone, unless a column of groups is named. */
  RANDOM,
  /** The latest rows of a table are the test data. */
  TIME;

  /** The value of the form field. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
