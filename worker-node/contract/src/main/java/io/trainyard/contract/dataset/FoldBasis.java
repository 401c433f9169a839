package io.trainyard.contract.dataset;

import java.util.List;

/**
 * What the folds of version 1 were cut by, so that its items keep their folds in later versions.
 * The numbers are the sizes of its splits.
 *
 * @param strata ids of the blobs with the class, or the rank of the number, of each of its items
 * @param groups ids of the blobs with the group of each of its items; empty if each stands alone
 */
public record FoldBasis(
    int training, int validation, int test, List<String> strata, List<String> groups) {
  public FoldBasis {
    strata = List.copyOf(strata);
    groups = List.copyOf(groups);
  }

  public int items() {
    return training + validation + test;
  }
}
